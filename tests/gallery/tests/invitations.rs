//! An invited colleague is at work after one link and one password.

use contracts::HotelRole;
use contracts::reservations::{GetManagedHotel, Precondition, PutHotel};
use contracts::users::{
    InviteStaff, ListStaff, RevokeInvitation, Roles, SetRoles, SetStaffRole, VerifyPassword,
};
use domain::HotelId;
use gallery::{EMAIL, PASSWORD, STAFF_EMAIL};
use poem::http::StatusCode;
use test_support::Mail;

use crate::browser::{Browser, Seen, assert_well_formed};
use crate::desk_booking::{open, submit};
use crate::site::{Site, URL};
use crate::steps::sign_in;

const NEW: &str = "rico@inn.example";
const CHOSEN: &str = "fresh towels at nine";

pub async fn work_in_german(site: &Site, hotel: HotelId) {
    let mut hotel = site.as_administrator(GetManagedHotel { hotel }).await.hotel;
    (hotel.language, hotel.email) = (Some("de".into()), Some("desk@inn.example".into()));
    site.as_administrator(PutHotel::new(hotel, Precondition::None)).await;
}

/// Invites a housekeeper to the first hotel. Returns the mail, and its link without the language.
pub async fn invite(site: &Site, email: &str) -> (Mail, String) {
    let (hotel, role) = (gallery::hotel(0), HotelRole::Housekeeper);
    site.as_administrator(InviteStaff { hotel, email: email.into(), role }).await;
    let mut mails = test_support::read_mails(site.mails()).into_iter();
    let mail = mails.find(|mail| mail.to.contains(email) && mail.text.contains("/desk/join")).unwrap();
    let link = mail.text.lines().find_map(|line| line.strip_prefix(URL)).unwrap().to_owned();
    (mail, link)
}

pub async fn accept(browser: &mut Browser, page: &Seen, password: &str) -> Seen {
    let (csrf, token) = (page.hidden("csrf"), page.hidden("token"));
    let fields = [("csrf", &*csrf), ("token", &token), ("name", "Rico"), ("password", password)];
    browser.post("/desk/join", &fields).await
}

async fn is_password(site: &Site, email: &str, password: &str) -> bool {
    site.as_ui(VerifyPassword { email: email.into(), password: password.into() }).await.is_some()
}

#[tokio::test]
async fn a_new_colleague_chooses_a_password_and_is_at_work() {
    let site = Site::start().await;
    work_in_german(&site, gallery::hotel(0)).await;
    let (mail, link) = invite(&site, NEW).await;
    assert!(mail.subject.starts_with("Einladung ins Team: Hôtel du Passage"), "{}", mail.subject);
    assert!(mail.text.contains("für das Housekeeping.") && !mail.text.contains("lang="), "{}", mail.text);

    let mut browser = site.browser();
    let page = browser.get(&link).await;
    assert_well_formed(&page, &link);
    assert!(page.has("Hôtel du Passage") && page.has("Your role: Housekeeper"), "{}", page.body);
    assert!(accept(&mut browser, &page, NEW).await.has("aria-invalid"));
    let joined = accept(&mut browser, &page, CHOSEN).await;
    let start = browser.follow(&joined).await;
    assert!(start.location.ends_with("/housekeeping"), "{}", start.body);
    assert_eq!(browser.follow(&start).await.status, StatusCode::OK);
    assert_eq!(site.browser().get(&link).await.status, StatusCode::GONE);

    let (mut manager, staff) = (site.browser(), format!("/desk/{}/staff", gallery::hotel(0)));
    sign_in(&mut manager, STAFF_EMAIL, &staff).await;
    let page = manager.get(&staff).await;
    assert!(page.has("rico@inn.example · Housekeeper"), "{}", page.body);
}

#[tokio::test]
async fn an_invitation_opens_no_verified_account_and_takes_an_unverified_one_from_its_creator() {
    let site = Site::start().await;
    // As a manager, she could not accept it.
    let roles = Roles { hotels: [(gallery::hotel(0), HotelRole::Receptionist)].into(), ..Roles::default() };
    site.as_administrator(SetRoles {
        email: STAFF_EMAIL.into(),
        roles,
        kept_hotels: Vec::new(),
        expect: None,
    })
    .await;
    for (email, is_verified) in [(STAFF_EMAIL, true), (EMAIL, false)] {
        let mut browser = site.browser();
        let page = browser.get(&invite(&site, email).await.1).await;
        assert_eq!(page.has("already has an account"), is_verified);
        let joined = accept(&mut browser, &page, CHOSEN).await;
        assert_eq!(joined.status, StatusCode::SEE_OTHER);
        assert_eq!(browser.follow(&joined).await.has(&format!("value=\"{email}\"")), is_verified);
        assert_eq!(browser.get("/account").await.location.starts_with("/sign-in"), is_verified);
        assert_eq!(is_password(&site, email, PASSWORD).await, is_verified);
    }
}

#[tokio::test]
async fn a_forged_revoked_or_replaced_invitation_is_refused() {
    let site = Site::start().await;
    let (mut browser, (_, link)) = (site.browser(), invite(&site, NEW).await);
    let (_, other) = invite(&site, EMAIL).await;
    let forged = format!("{}.{}", link.rsplit_once('.').unwrap().0, other.rsplit_once('.').unwrap().1);
    assert_eq!(browser.get(&forged).await.status, StatusCode::GONE);

    let page = browser.get(&link).await;
    site.as_administrator(RevokeInvitation { hotel: gallery::hotel(0), email: NEW.into() }).await;
    assert_eq!(accept(&mut browser, &page, CHOSEN).await.status, StatusCode::GONE);
    site.tick().await;
    invite(&site, NEW).await;
    assert_eq!(accept(&mut browser, &page, CHOSEN).await.status, StatusCode::GONE);
}

/// A new colleague, who then gets this role.
async fn colleague(site: &Site, role: HotelRole) -> SetStaffRole {
    let (hotel, mut browser) = (gallery::hotel(0), site.browser());
    let page = browser.get(&invite(site, NEW).await.1).await;
    accept(&mut browser, &page, CHOSEN).await;
    let members = site.as_administrator(ListStaff { hotel }).await.members;
    let user = members.iter().find(|member| member.email == NEW).unwrap().user;
    site.as_administrator(SetStaffRole { hotel, user, role }).await;
    site.tick().await;
    SetStaffRole { hotel, user, role }
}

/// The page of the open invitation of the new colleague.
async fn open_invitation(site: &Site, browser: &mut Browser) -> Option<Seen> {
    for mail in test_support::read_mails(site.mails()).iter().filter(|mail| mail.to.contains(NEW)) {
        let mut links = mail.text.lines().filter_map(|line| line.strip_prefix(URL));
        let Some(link) = links.find(|link| link.starts_with("/desk/join")) else { continue };
        let page = browser.get(link).await;
        if page.status == StatusCode::OK {
            return Some(page);
        }
    }
    None
}

async fn role_of_colleague(site: &Site) -> HotelRole {
    let members = site.as_administrator(ListStaff { hotel: gallery::hotel(0) }).await.members;
    members.iter().find(|member| member.email == NEW).unwrap().role
}

#[tokio::test]
async fn a_member_who_accepts_another_role_has_it_unless_a_manager_has_decided_since() {
    let site = Site::start().await;
    let (mut browser, decision) = (site.browser(), colleague(&site, HotelRole::Receptionist).await);
    let invitation = |role| InviteStaff { hotel: decision.hotel, email: NEW.into(), role };
    site.as_administrator(invitation(HotelRole::RevenueManager)).await;
    let page = open_invitation(&site, &mut browser).await.unwrap();
    assert!(page.has("Your role: Revenue manager"), "{}", page.body);
    accept(&mut browser, &page, "").await;
    assert_eq!(role_of_colleague(&site).await, HotelRole::RevenueManager);

    site.tick().await;
    site.as_administrator(invitation(HotelRole::Manager)).await;
    site.as_administrator(decision).await;
    assert!(open_invitation(&site, &mut browser).await.is_none());
}

#[tokio::test]
async fn an_open_invitation_does_not_undo_a_later_decision_of_the_operator() {
    let site = Site::start().await;
    let hotel = colleague(&site, HotelRole::Receptionist).await.hotel;
    site.as_administrator(InviteStaff { hotel, email: NEW.into(), role: HotelRole::Manager }).await;
    let roles = Roles { hotels: [(hotel, HotelRole::Housekeeper)].into(), ..Roles::default() };
    site.as_administrator(SetRoles { email: NEW.into(), roles, kept_hotels: Vec::new(), expect: None }).await;
    assert!(open_invitation(&site, &mut site.browser()).await.is_none());
}

#[tokio::test]
async fn a_manager_cannot_invite_herself_to_another_role() {
    let site = Site::start().await;
    let staff = format!("/desk/{}/staff", colleague(&site, HotelRole::Manager).await.hotel);
    let mut browser = site.browser();
    let page = browser.get("/sign-in").await;
    submit(&mut browser, &page.body, "/sign-in", &[("email", NEW), ("password", CHOSEN), ("next", &staff)])
        .await;
    let page = open(&mut browser, &staff).await;
    let page = submit(&mut browser, &page.body, "/staff", &[("email", NEW), ("role", "housekeeper")]).await;
    assert!(page.has("your own role"), "{}", page.body);
    assert!(open_invitation(&site, &mut browser).await.is_none());
}

#[tokio::test]
async fn a_manager_cannot_give_up_her_role_by_an_invitation() {
    let site = Site::start().await;
    let hotel = colleague(&site, HotelRole::Manager).await.hotel;
    site.as_administrator(InviteStaff { hotel, email: NEW.into(), role: HotelRole::Housekeeper }).await;
    let mut browser = site.browser();
    let page = open_invitation(&site, &mut browser).await.unwrap();
    let answer = accept(&mut browser, &page, "").await;
    assert_eq!(role_of_colleague(&site).await, HotelRole::Manager);
    assert!(answer.has("your own role"), "{}", answer.body);
}
