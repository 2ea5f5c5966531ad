//! Apps and devices of users who have two-step verification.

use protocol::Timestamp;
use token::{ClusterKey, TotpSecret};

use super::*;

fn code_of(secret: &TotpSecret) -> String {
    secret.code(Timestamp::wall_clock())
}

#[tokio::test]
async fn the_password_alone_gives_an_app_no_access() {
    let secret = TotpSecret::generate();
    let web = Web::with_second_factor(ClusterKey::random(), &secret).await;
    let consent = page(&web).await;
    let (csrf, request) = (consent.hidden("csrf"), consent.hidden("request"));
    let send = async |fields: &[(&str, &str)]| {
        let all = [&[("csrf", &*csrf), ("request", &*request), ("decision", "allow")], fields].concat();
        web.post("/oauth/authorize", &all, &consent.cookie()).await
    };
    let asked = send(&[("email", "ann@example.org"), ("password", "correct")]).await;
    assert_eq!((asked.status, asked.header(header::LOCATION)), (StatusCode::OK, ""));
    assert!(asked.body.contains("authenticator app") && !asked.body.contains("type=\"password\""));
    let proof = asked.hidden("proof");
    for wrong in ["", "000000x", "abcdef"] {
        let again = send(&[("proof", &proof), ("code", wrong)]).await;
        assert!(again.body.contains("This code is wrong") && again.hidden("proof") == proof, "{wrong}");
    }
    let forged = send(&[("proof", "v4.local.AAAA"), ("code", &code_of(&secret))]).await;
    assert!(forged.body.contains("type your password again") && forged.body.contains("type=\"password\""));
    let sent = send(&[("proof", &proof), ("code", &code_of(&secret))]).await;
    assert_eq!(exchange(&web, &sent.sent_to(CALLBACK)["code"]).await.status, StatusCode::OK);
}

#[tokio::test]
async fn guesses_of_codes_are_limited() {
    let secret = TotpSecret::generate();
    let web = Web::with_second_factor(ClusterKey::random(), &secret).await;
    let consent = page(&web).await;
    let asked = decide(&web, &consent, "ann@example.org", "correct", "allow").await;
    let (csrf, request, proof) = (consent.hidden("csrf"), consent.hidden("request"), asked.hidden("proof"));
    let guess = async |code: &str| {
        let fields = [
            ("csrf", &*csrf),
            ("request", &*request),
            ("decision", "allow"),
            ("proof", &*proof),
            ("code", code),
        ];
        web.post("/oauth/authorize", &fields, &consent.cookie()).await.body
    };
    for _ in 0..5 {
        assert!(guess("wrong").await.contains("This code is wrong"));
    }
    assert!(guess(&code_of(&secret)).await.contains("Too many failed attempts"), "even when it is right");
}
