"""The operations on file reservations."""

from postroom.core.auth.model import Caller
from postroom.core.operations import Operations
from postroom.queue.reservations.model import NewReservation, Reservation, ReservationFilter, ReservationRelease
from postroom.queue.reservations.service import Reservations

operation = Operations("agents")


@operation("POST /v1/reservations")
async def reserve_files(new: NewReservation, service: Reservations, caller: Caller) -> list[Reservation]:
    """Reserve or renew paths, all or none. A conflict names the holder."""
    return await service.reserve(caller, new)


@operation("GET /v1/reservations")
async def list_reservations(wanted: ReservationFilter, service: Reservations, caller: Caller) -> list[Reservation]:
    """List the file reservations in force."""
    return await service.find(caller, wanted)


@operation("POST /v1/reservations/release")
async def release_files(wanted: ReservationRelease, service: Reservations, caller: Caller) -> list[Reservation]:
    """End reservations, and return them."""
    return await service.release(caller, wanted)
