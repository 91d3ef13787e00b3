"""The embedded counterparts of the reservation routes."""

from postroom.queue.reservations.model import NewReservation, Reservation, ReservationFilter, ReservationRelease
from postroom.server.embedded.operations import Call, route


@route("POST /v1/reservations")
async def reserve(call: Call, new: NewReservation) -> list[Reservation]:
    return await call.services.reservations.reserve(call.caller, new)


@route("GET /v1/reservations")
async def find(call: Call, wanted: ReservationFilter) -> list[Reservation]:
    return await call.services.reservations.find(call.caller, wanted)


@route("POST /v1/reservations/release")
async def release(call: Call, wanted: ReservationRelease) -> list[Reservation]:
    return await call.services.reservations.release(call.caller, wanted)
