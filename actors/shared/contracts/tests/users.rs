//! The values in the contract of `users` that are parsed or checked.

use contracts::users::{
    AccountEmail, MailLink, NewPassword, PersonName, check_email, check_name, check_password,
};
use domain::UserId;
use input::{Faults, Input};
use protocol::Timestamp;

#[test]
fn link_tokens_round_trip() {
    let user = UserId(7);
    let until = Timestamp(1_795_435_200_000);
    let token = MailLink::token(user, until, "abc");
    assert_eq!(
        MailLink::of_token(&token),
        Some(MailLink { user, until, tag_hash: MailLink::tag_hash("abc") })
    );
    for bad in [
        "",
        "usr_1.2.3",
        &token[1..],
        &format!("{token}.x"),
        &token.replace("abc", ""),
        &token.replace("1795435200", "x"),
    ] {
        assert_eq!(MailLink::of_token(bad), None, "{bad}");
    }
}

#[test]
fn emails_passwords_and_names_are_checked() {
    for good in ["a@b.example", "łukasz.żółć+x@hôtel.example", "o'hara@a.b.c"] {
        assert_eq!(check_email(good), Ok(()), "{good}");
    }
    for bad in [
        "",
        "a",
        "@b.c",
        "a@b",
        "a b@c.d",
        "a@b.c\r\nBcc: x@y.z",
        "<a@b.c>",
        "a@.c",
        "a..b@c.d",
        "a@b@c.d",
        "a@-b.c",
        "a@b\u{200b}.c",
        &format!("{}@b.c", "x".repeat(65)),
        &format!("a@{}.c", "x".repeat(254)),
    ] {
        assert!(check_email(bad).is_err(), "{bad}");
    }
    for (password, good) in [
        ("short", false),
        ("long enough", true),
        ("Password123", false),
        ("Password123!", false),
        ("123456789012", false),
        ("Zyxwvutsrqp.", false),
        ("aaaaaaaaaaaa", false),
        ("me@hotel.example", false),
        (&"x y".repeat(50), false),
        ("пароль пароль", true),
    ] {
        assert_eq!(check_password(password, "Me@hotel.example").is_ok(), good, "{password}");
    }
    for (name, good) in [("Łukasz", true), (" ", false), ("a\nb", false), (&"x".repeat(121), false)] {
        assert_eq!(check_name(name).is_ok(), good, "{name:?}");
    }
}

fn read<I: Input<String>>(text: &str) -> Option<String> {
    let mut faults = Faults::default();
    let read = I::read(&text.into(), &mut faults);
    faults.or(read).ok()
}

#[test]
fn only_a_password_keeps_the_spaces_around_it() {
    assert_eq!(read::<PersonName>(" Ada ").as_deref(), Some("Ada"));
    assert_eq!(read::<AccountEmail>(" a@b.example ").as_deref(), Some("a@b.example"));
    assert_eq!(read::<NewPassword>(" long enough ").as_deref(), Some(" long enough "));
}

#[test]
fn the_types_refuse_what_the_turns_refuse() {
    assert_eq!(read::<PersonName>("a\nb"), None);
    assert_eq!(read::<AccountEmail>("a..b@c.example"), None);
    assert_eq!(read::<NewPassword>("Password123"), None);
}
