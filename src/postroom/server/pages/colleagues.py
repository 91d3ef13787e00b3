"""The Colleagues page, and the page that an invitation leads to."""

import re

from fastapi import Request
from fastapi.responses import Response
from pydantic import TypeAdapter

from postroom.core.auth.invitations import Invitations
from postroom.core.auth.model import Invitation, NewInvitation
from postroom.core.auth.service import Auth
from postroom.core.fields import AGENT_NAME, Id
from postroom.core.http.services import services_of
from postroom.errors import Conflict, Invalid
from postroom.server.pages.view import Form, PublicForm, View, Visit, draw, find_signed_in, router, start_session

ID = TypeAdapter(Id)


@router.get("/colleagues")
async def list_colleagues(view: Visit) -> Response:
    """Show who has access, and the open invitations."""
    return await _show(view)


@router.post("/colleagues")
async def change_colleagues(view: Visit, form: Form) -> Response:
    """Create an invitation, or revoke an invitation or a token."""
    if "revoke_invitation" in form:
        await view.services.invitations.revoke(view.caller, ID.validate_python(form["revoke_invitation"]))
    elif "revoke_token" in form:
        await view.services.auth.remove(view.caller, ID.validate_python(form["revoke_token"]))
    else:
        return await _invite(view, form["name"].strip(), form["role"])
    return view.reload()


@router.api_route("/join", methods=["GET", "HEAD"])
async def show_invitation(request: Request, code: str = "") -> Response:
    """Offer to accept an invitation. Chat and mail programs fetch this too, so it changes nothing."""
    return await _offer(request, code)


@router.post("/join")
async def accept_invitation(request: Request, form: PublicForm, code: str = "") -> Response:
    """Use an invitation up, and sign the browser in. Ask first if that would sign somebody else out."""
    signed_in = await find_signed_in(request)
    if signed_in and signed_in.name != form.get("replace"):
        return await _offer(request, code, status_code=409)
    services = services_of(request)
    token_id = await services.find(Invitations).accept(code)
    return start_session(request, services.find(Auth).create_session(token_id))


async def _offer(request: Request, code: str, status_code: int = 200) -> Response:
    invitation = await services_of(request).find(Invitations).preview(code)
    values = {"title": "Invitation", "status": None, "invitation": invitation}
    return draw("join.html", values | {"signed_in": await find_signed_in(request)}, status_code)


async def _invite(view: View, name: str, role: str) -> Response:
    try:
        if not re.fullmatch(AGENT_NAME, name):
            raise Invalid("write the name like a user name, with up to 64 letters from a to z, digits, dots and dashes")
        new = NewInvitation.model_validate({"name": name, "role": role})
        created = await view.services.invitations.create(view.caller, new)
    except (Invalid, Conflict) as error:
        page = await _show(view, name=name, role=role, error=str(error))
        page.status_code = 409 if isinstance(error, Conflict) else 400
        return page
    return await _show(view, created=created)


async def _show(
    view: View, *, created: Invitation | None = None, name: str = "", role: str = "", error: str = ""
) -> Response:
    return await view.show(
        "colleagues.html",
        "Colleagues",
        invitations=await view.services.invitations.list_open(view.caller),
        tokens=await view.services.auth.tokens(view.caller),
        has_address=bool(view.services.settings.pages_url),
        created=created,
        name=name,
        role=role,
        error=error,
        still=True,
    )
