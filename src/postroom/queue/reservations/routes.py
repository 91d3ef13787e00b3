"""HTTP for file reservations."""

from typing import Annotated

from fastapi import APIRouter, Depends, Query, Request

from postroom.agents.identity.routes import Caller
from postroom.core.http.http import StrictRoute
from postroom.core.http.services import services_of
from postroom.queue.reservations.model import NewReservation, Reservation, ReservationFilter, ReservationRelease
from postroom.queue.reservations.service import Reservations

router = APIRouter(prefix="/v1/reservations", route_class=StrictRoute, tags=["agents"])


async def _reservations(request: Request) -> Reservations:
    return services_of(request).find(Reservations)


Service = Annotated[Reservations, Depends(_reservations)]


@router.post("")
async def reserve_files(new: NewReservation, reservations: Service, caller: Caller) -> list[Reservation]:
    """Reserve or renew paths, all or none. A conflict names the holder."""
    return await reservations.reserve(caller, new)


@router.get("")
async def list_reservations(
    wanted: Annotated[ReservationFilter, Query()], reservations: Service, caller: Caller
) -> list[Reservation]:
    """List the file reservations in force."""
    return await reservations.find(caller, wanted)


@router.post("/release")
async def release_files(wanted: ReservationRelease, reservations: Service, caller: Caller) -> list[Reservation]:
    """End reservations, and return them."""
    return await reservations.release(caller, wanted)
