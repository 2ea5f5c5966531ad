//! The staff of a hotel: members, invitations and removals.

use contracts::auth::{ClientProfile, ListHotelClients};
use contracts::users::{
    Invitation, InviteStaff, ListStaff, NewInvitation, RemoveStaff, RevokeInvitation, SetStaffName,
    SetStaffRole, StaffMember,
};
use contracts::{HotelRole, scope};
use domain::UserId;
use input::{Input, Text};
use poem::{Response, handler};
use protocol::Timestamp;
use serde::Serialize;

use super::frame::{Desk, Section};
use super::outcome;
use crate::kit::form::Choice;
use crate::kit::{Fields, Form, FormView, Locale, PageContext, PageError, template, text};

#[derive(Clone, Input)]
struct NewRole {
    user: UserId,
    role: HotelRole,
}

#[derive(Clone, Input)]
struct NewName {
    user: UserId,
    /// The service checks it, so that a mistake gets a notice.
    #[input(Text<0, 500>, default)]
    name: String,
}

/// A member, or else the address of an invitation.
#[derive(Clone, Input)]
struct Removal {
    user: Option<UserId>,
    #[input(Text<0, 254>, default)]
    email: String,
}

#[derive(Serialize)]
struct StaffPage<'a> {
    form: FormView,
    members: Vec<Colleague<'a>>,
    /// Each with the name of its role.
    invitations: Vec<(&'a Invitation, String)>,
    /// The real time, also at a hotel with a test clock.
    now: Timestamp,
    /// The names of the clients whose creator is not known.
    unowned_clients: Vec<&'a str>,
    /// The id, the name and a description of each author of postings.
    names: Vec<(String, &'a str, String)>,
}
template!(StaffPage<'_>, "desk/staff.html");

#[derive(Serialize)]
struct Colleague<'a> {
    user: String,
    account: &'a StaffMember,
    role: &'static str,
    own: bool,
    /// The access that ends with the role.
    access: Vec<String>,
}

pub(super) fn label(locale: Locale, role: HotelRole) -> String {
    match role {
        HotelRole::Manager => text!(locale, "desk-manager"),
        HotelRole::Receptionist => text!(locale, "desk-receptionist"),
        HotelRole::RevenueManager => text!(locale, "desk-revenue-manager"),
        HotelRole::Housekeeper => text!(locale, "desk-housekeeper"),
    }
}

/// The clients that a member has made, and the hotel's mails if they go to that member.
fn access_of(locale: Locale, desk: &Desk, member: &StaffMember, clients: &[ClientProfile]) -> Vec<String> {
    let made = clients.iter().filter(|client| client.created_by == Some(member.user));
    let is_own = |email: &&String| domain::email::key(email) == domain::email::key(&member.email);
    let email =
        desk.hotel.email.as_ref().filter(is_own).filter(|_| member.role.may(scope::RESERVATIONS_READ));
    let mails = email.map(|email| text!(locale, "desk-access-mails", email = email));
    made.map(|client| text!(locale, "desk-access-client", name = &client.name)).chain(mails).collect()
}

/// Adds the access that a member is about to lose with a new role, or with none.
async fn with_ended(
    context: &PageContext,
    desk: &Desk,
    (user, role): (UserId, Option<HotelRole>),
    done: String,
) -> Result<String, PageError> {
    let (hotel, locale) = (desk.hotel.id, context.locale);
    let members = context.client().call(&desk.call, ListStaff { hotel }).await?.members;
    let Some(member) = members.iter().find(|member| member.user == user && role != Some(HotelRole::Manager))
    else {
        return Ok(done);
    };
    let clients = context.find(&desk.call, ListHotelClients { hotel }).await?;
    let kept = role
        .map_or_else(Vec::new, |role| access_of(locale, desk, &StaffMember { role, ..member.clone() }, &[]));
    let mut ended = access_of(locale, desk, member, &clients);
    ended.retain(|access| !kept.contains(access));
    let ended = (!ended.is_empty()).then(|| text!(locale, "desk-access-ended", names = ended.join("; ")));
    Ok(locale.language.join_sentences(&[done].into_iter().chain(ended).collect::<Vec<_>>()))
}

/// The staff, and the form that invites a colleague.
#[handler]
pub(super) async fn show(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let desk = Desk::of(&mut context, scope::STAFF_WRITE).await?;
    let usual = NewInvitation { email: String::new(), role: HotelRole::Receptionist };
    let hotel = desk.hotel.id;
    let locale = context.locale;
    let mut form = Form::showing(&context, usual);
    if let Some(NewInvitation { email, role }) = form.submitted(&context, &fields)? {
        let request = InviteStaff { hotel, email: email.clone(), role };
        let sent = context.client().call(&form.keyed(&context, &desk.call), request).await;
        if form.outcome_beside("/email", sent)?.is_some() {
            let sent = text!(locale, "desk-invitation-sent", email = &email);
            let (tone, sent) = super::words::mailed(&context, &email, sent);
            return Ok(context.redirect_with(&desk.href("/staff"), tone, sent));
        }
    }
    form.offer("/role", HotelRole::ALL.map(|role| Choice::new(role.as_str(), label(locale, role))));
    let staff = context.client().call(&desk.call, ListStaff { hotel }).await?;
    let clients = context.find(&desk.call, ListHotelClients { hotel }).await?;
    let is_own = |user: UserId| context.session.user.as_ref().is_some_and(|own| own.user == user.to_string());
    let members = staff.members.iter().map(|member| Colleague {
        user: member.user.to_string(),
        account: member,
        role: member.role.as_str(),
        own: is_own(member.user),
        access: access_of(locale, &desk, member, &clients),
    });
    let who = |user: UserId| match staff.members.iter().find(|member| member.user == user) {
        Some(member) => format!("{} · {}", member.email, label(locale, member.role)),
        None if is_own(user) => text!(locale, "desk-staff-name-own"),
        None => text!(locale, "desk-staff-name-other"),
    };
    let page = StaffPage {
        form: form.view(),
        members: members.collect(),
        invitations: staff.invitations.iter().map(|one| (one, label(locale, one.role))).collect(),
        now: context.now,
        unowned_clients: clients
            .iter()
            .filter(|client| client.created_by.is_none())
            .map(|client| client.name.as_str())
            .collect(),
        names: staff.names.iter().map(|(user, name)| (user.to_string(), name.as_str(), who(*user))).collect(),
    };
    desk.show(&mut context, Section::Staff, &text!(locale, "desk-staff"), &page)
}

/// Gives a member of staff another role.
#[handler]
pub(super) async fn change_role(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let NewRole { user, role } = Form::of_button(&context, &fields)?;
    let desk = Desk::of(&mut context, scope::STAFF_WRITE).await?;
    let done = text!(context.locale, "desk-role-changed", label = label(context.locale, role));
    let done = with_ended(&context, &desk, (user, Some(role)), done).await?;
    let set = context.client().call(&desk.call, SetStaffRole { hotel: desk.hotel.id, user, role }).await;
    outcome::redirect(&mut context, set.map(|()| done), &desk.href("/staff"))
}

/// Sets the name that the postings of a colleague show.
#[handler]
pub(super) async fn rename(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let NewName { user, name } = Form::of_button(&context, &fields)?;
    let desk = Desk::of(&mut context, scope::STAFF_WRITE).await?;
    let command = SetStaffName { hotel: desk.hotel.id, user, name };
    desk.act(&mut context, command, "desk-staff-name-changed", &desk.href("/staff")).await
}

/// Takes the role away from a member, or takes back an invitation.
#[handler]
pub(super) async fn remove(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let Removal { user, email } = Form::of_button(&context, &fields)?;
    let desk = Desk::of(&mut context, scope::STAFF_WRITE).await?;
    let hotel = desk.hotel.id;
    let back = desk.href("/staff");
    let Some(user) = user else {
        let command = RevokeInvitation { hotel, email };
        return desk.act(&mut context, command, "desk-invitation-revoked", &back).await;
    };
    let done = with_ended(&context, &desk, (user, None), text!(context.locale, "desk-role-revoked")).await?;
    let removed = context.client().call(&desk.call, RemoveStaff { hotel, user }).await;
    outcome::redirect(&mut context, removed.map(|()| done), &back)
}
