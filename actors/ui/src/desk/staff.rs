//! The staff of a hotel: members, invitations and removals.

use contracts::users::{
    AcceptInvitations, InviteStaff, ListStaff, Refusal, RemoveStaff, RevokeInvitation, SetStaffRole,
};
use contracts::{HotelRole, HotelTask};
use group::Failure;
use poem::web::Path;
use poem::{Response, handler};
use serde_json::{Value, json};

use super::frame::{Desk, Section, staff};
use crate::kit::{Fields, Locale, PageContext, PageError, format, text};
use crate::parts::view::Form;

const FIELDS: [&str; 2] = ["email", "role"];

/// The roles, with their permissions.
const ROLES: [(HotelRole, &str, &str); 4] = [
    (HotelRole::Manager, "desk-manager", "desk-everything-including-hotel-details"),
    (HotelRole::Receptionist, "desk-receptionist", "desk-guests-bookings-and-payments"),
    (HotelRole::RevenueManager, "desk-revenue-manager", "desk-prices-rooms-on-sale"),
    (HotelRole::Housekeeper, "desk-housekeeper", "desk-cleaning-list-without-guests"),
];

fn roles(locale: Locale, chosen: HotelRole) -> Vec<Value> {
    let view = |(role, label, hint): (HotelRole, &str, &str)| json!({ "name": role.as_str(), "label": text!(locale, label), "hint": text!(locale, hint), "chosen": role == chosen });
    ROLES.map(view).into()
}

#[handler]
pub(super) async fn show(mut context: PageContext, Path(hotel): Path<String>) -> Result<Response, PageError> {
    let desk = Desk::open(&mut context, &hotel, HotelTask::Hotel).await?;
    page(&mut context, &desk, Form::of(&FIELDS)).await
}

async fn page(context: &mut PageContext, desk: &Desk, form: Form) -> Result<Response, PageError> {
    let request = ListStaff { hotel: desk.hotel.id };
    let found = context.client().call(&desk.call, request).await?;
    let own = context.session.user.as_ref().map(|user| user.user.clone()).unwrap_or_default();
    let members = found.members.iter().map(|member| {
        let user = member.user.to_string();
        json!({ "name": member.name, "email": member.email, "two_step": member.two_step, "own": user == own, "user": user, "roles": roles(context.locale, member.role) })
    });
    let zone = &desk.hotel.time_zone;
    let invitations = found.invitations.iter().map(|invitation| {
        let until = format::deadline(context.locale, invitation.expires_at, zone, context.now);
        json!({ "email": invitation.email, "until": until, "role": text!(context.locale, label(invitation.role)) })
    });
    let view = json!({
        "roles": roles(context.locale, HotelRole::named(&form.values["role"]).unwrap_or(HotelRole::Receptionist)),
        "form": form, "members": members.collect::<Vec<_>>(), "invitations": invitations.collect::<Vec<_>>(),
    });
    desk.page(context, "desk/staff.html", Section::Staff, "desk-staff", view)
}

#[handler]
pub(super) async fn invite(
    mut context: PageContext,
    Path(hotel): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let desk = Desk::open(&mut context, &hotel, HotelTask::Hotel).await?;
    let email = fields.get("email").to_owned();
    let role = HotelRole::named(fields.get("role")).ok_or(PageError::BadRequest)?;
    let request = InviteStaff { hotel: desk.hotel.id, email: email.clone(), role };
    match context.client().call(&desk.call, request).await {
        Ok(()) => {
            context.flash("", text!(context.locale, "desk-we-sent-invitation", email = &email));
            Ok(context.redirect(&desk.href("/staff")))
        }
        Err(Failure::Refused(refusal)) => {
            let mut form = Form::typed(&FIELDS, &fields);
            form.field_error("email", explain(context.locale, &refusal));
            page(&mut context, &desk, form).await
        }
        Err(failure) => Err(failure.into()),
    }
}

/// Gives a member of staff another role.
#[handler]
pub(super) async fn change_role(
    mut context: PageContext,
    Path(hotel): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let desk = Desk::open(&mut context, &hotel, HotelTask::Hotel).await?;
    let role = HotelRole::named(fields.get("role")).ok_or(PageError::BadRequest)?;
    let user = fields.get("user").parse().map_err(|_| PageError::BadRequest)?;
    let request = SetStaffRole { hotel: desk.hotel.id, user, role };
    match context.client().call(&desk.call, request).await {
        Ok(()) => {
            let text = text!(
                context.locale,
                "desk-new-role-label-takes",
                label = text!(context.locale, label(role))
            );
            context.flash("", text);
        }
        Err(Failure::Refused(refusal)) => context.flash("failed", explain(context.locale, &refusal)),
        Err(failure) => return Err(failure.into()),
    }
    Ok(context.redirect(&desk.href("/staff")))
}

fn label(role: HotelRole) -> &'static str {
    ROLES.iter().find(|(known, ..)| *known == role).map_or("", |(_, label, _)| *label)
}

/// Takes the role away from a member, or takes back an invitation.
#[handler]
pub(super) async fn remove(
    mut context: PageContext,
    Path(hotel): Path<String>,
    fields: Fields,
) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let desk = Desk::open(&mut context, &hotel, HotelTask::Hotel).await?;
    let (client, hotel) = (context.client().clone(), desk.hotel.id);
    let removed = match fields.get("user") {
        "" => {
            client.call(&desk.call, RevokeInvitation { hotel, email: fields.get("email").to_owned() }).await
        }
        user => {
            let user = user.parse().map_err(|_| PageError::BadRequest)?;
            client.call(&desk.call, RemoveStaff { hotel, user }).await
        }
    };
    match removed {
        Ok(()) if fields.get("user").is_empty() => {
            context.flash("", text!(context.locale, "desk-invitation-no-longer-valid"));
        }
        Ok(()) => {
            context.flash("", text!(context.locale, "desk-removed-person-can-no"));
        }
        Err(Failure::Refused(refusal)) => context.flash("failed", explain(context.locale, &refusal)),
        Err(failure) => return Err(failure.into()),
    }
    Ok(context.redirect(&desk.href("/staff")))
}

/// The page to which the mail of an invitation leads.
#[handler]
pub(super) async fn show_invitation(mut context: PageContext) -> Result<Response, PageError> {
    staff(&mut context).await?;
    context.form_page("desk/join.html", &text!(context.locale, "desk-invitation"), json!({ "desk": null }))
}

/// Accepts the invitations to the user's address. The role is in new tokens only, so the user signs in again.
#[handler]
pub(super) async fn join(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let call = staff(&mut context).await?;
    match context.client().call(&call, AcceptInvitations).await {
        Ok(()) => {
            context.end_visit().await;
            context.flash("", text!(context.locale, "desk-you-now-work"));
            return Ok(context.redirect("/sign-in?next=/desk"));
        }
        Err(Failure::Refused(Refusal::Unverified)) => {
            context.flash("heed", text!(context.locale, "desk-confirm-your-email-address"));
        }
        Err(Failure::Refused(Refusal::NotInvited)) => {
            context.flash("heed", text!(context.locale, "desk-there-no-invitation"));
        }
        Err(Failure::Refused(refusal)) => context.flash("failed", explain(context.locale, &refusal)),
        Err(failure) => return Err(failure.into()),
    }
    Ok(context.redirect("/desk/join"))
}

fn explain(locale: Locale, refusal: &Refusal) -> String {
    match refusal {
        Refusal::Invalid(why) => crate::kit::text::invalid(locale, *why),
        Refusal::TooManyMails(secs) => {
            text!(
                locale,
                "desk-address-invited-moment-ago",
                minutes = text!(locale, "minutes", minutes = secs.div_ceil(60))
            )
        }
        Refusal::OwnRole => text!(locale, "desk-you-cannot-revoke-your"),
        refusal => wording::Worded::words(refusal, locale),
    }
}
