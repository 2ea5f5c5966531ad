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
use super::words;
use crate::context::{Fields, PageContext};
use crate::desk::words::count;
use crate::error::PageError;
use crate::format;
use crate::view::Form;

const FIELDS: [&str; 2] = ["email", "role"];

/// The roles, with their permissions.
const ROLES: [(HotelRole, &str, &str); 3] = [
    (HotelRole::Manager, "Manager", "Everything, including hotel details and staff"),
    (HotelRole::Receptionist, "Receptionist", "Guests, bookings and payments"),
    (HotelRole::RevenueManager, "Revenue manager", "Prices and rooms on sale"),
];

fn roles(chosen: HotelRole) -> Vec<Value> {
    let view = |(role, label, hint): (HotelRole, &str, &str)| json!({ "name": role.as_str(), "label": label, "hint": hint, "chosen": role == chosen });
    ROLES.map(view).into()
}

#[handler]
pub(super) async fn show(mut context: PageContext, Path(hotel): Path<String>) -> Result<Response, PageError> {
    let desk = Desk::open(&mut context, &hotel, HotelTask::Hotel).await?;
    page(&mut context, &desk, Form::of(&FIELDS)).await
}

async fn page(context: &mut PageContext, desk: &Desk, form: Form) -> Result<Response, PageError> {
    let request = ListStaff { hotel: desk.hotel.id };
    let found = context.site.dependencies.client.call(&desk.call, request).await?;
    let own = context.session.user.as_ref().map(|user| user.user.clone()).unwrap_or_default();
    let members = found.members.iter().map(|member| {
        let user = member.user.to_string();
        json!({ "name": member.name, "email": member.email, "two_step": member.two_step, "own": user == own, "user": user, "roles": roles(member.role) })
    });
    let zone = &desk.hotel.time_zone;
    let invitations = found.invitations.iter().map(|invitation| {
        let until = format::deadline(context.locale, invitation.expires_at, zone, context.now);
        json!({ "email": invitation.email, "until": until, "role": label(invitation.role) })
    });
    let view = json!({
        "roles": roles(HotelRole::named(&form.values["role"]).unwrap_or(HotelRole::Receptionist)),
        "form": form, "members": members.collect::<Vec<_>>(), "invitations": invitations.collect::<Vec<_>>(),
    });
    desk.page(context, "desk/staff.html", Section::Staff, "Staff", view)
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
    match context.site.dependencies.client.call(&desk.call, request).await {
        Ok(()) => {
            context.flash("", format!("We have sent an invitation to {email}."));
            Ok(context.redirect(&desk.href("/staff")))
        }
        Err(Failure::Refused(refusal)) => {
            let mut form = Form::typed(&FIELDS, &fields);
            form.field_error("email", explain(&refusal));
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
    match context.site.dependencies.client.call(&desk.call, request).await {
        Ok(()) => {
            let text =
                format!("The new role is {}. It takes effect when this person signs in again.", label(role));
            context.flash("", text);
        }
        Err(Failure::Refused(refusal)) => context.flash("failed", explain(&refusal)),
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
    let (client, hotel) = (context.site.dependencies.client.clone(), desk.hotel.id);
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
        Ok(()) if fields.get("user").is_empty() => context.flash("", "The invitation is no longer valid."),
        Ok(()) => {
            context.flash("", "Removed. This person can no longer open the front desk of this hotel.");
        }
        Err(Failure::Refused(refusal)) => context.flash("failed", explain(&refusal)),
        Err(failure) => return Err(failure.into()),
    }
    Ok(context.redirect(&desk.href("/staff")))
}

/// The page to which the mail of an invitation leads.
#[handler]
pub(super) async fn show_invitation(mut context: PageContext) -> Result<Response, PageError> {
    staff(&mut context).await?;
    context.form_page("desk/join.html", "Invitation", json!({ "desk": null }))
}

/// Accepts the invitations to the user's address. The role is in new tokens only, so the user signs in again.
#[handler]
pub(super) async fn join(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    context.check_form(&fields)?;
    let call = staff(&mut context).await?;
    match context.site.dependencies.client.call(&call, AcceptInvitations).await {
        Ok(()) => {
            context.end_visit().await;
            context.flash("", "You now work at the front desk. Please sign in again to begin.");
            return Ok(context.redirect("/sign-in?next=/desk"));
        }
        Err(Failure::Refused(Refusal::Unverified)) => {
            context.flash(
                "heed",
                "Please confirm your email address first. Your account page can send the email again.",
            );
        }
        Err(Failure::Refused(Refusal::NotInvited)) => {
            context.flash(
                "heed",
                "There is no invitation to the email address of this account, or it has expired.",
            );
        }
        Err(Failure::Refused(refusal)) => context.flash("failed", explain(&refusal)),
        Err(failure) => return Err(failure.into()),
    }
    Ok(context.redirect("/desk/join"))
}

fn explain(refusal: &Refusal) -> String {
    match refusal {
        Refusal::Invalid(why) => words::sentence(&format!("this {why}")),
        Refusal::TooManyMails(secs) => {
            format!(
                "This address was invited a moment ago. You can invite it again in {}.",
                count(secs.div_ceil(60), "minute")
            )
        }
        Refusal::OwnRole => "You cannot revoke your own role. Please ask another manager.".to_owned(),
        refusal => words::sentence(&refusal.to_string()),
    }
}
