//! Sessions as their users see and end them.

use contracts::auth::{
    Answer, AuthorizedApp, EndAllSessions, EndOwnSessions, GetBrowserSession, ListOwnSessions, OwnSession,
    OwnSessions, Refusal, Reply, RevokeClient, StartBrowserSession, StartSession, refresh_hash,
};
use domain::UserId;
use protocol::Principal;

use crate::bench::{Fixture, granted, grants, list, operator, svc};

fn user(id: u128) -> Principal {
    Principal { subject: UserId(id).to_string(), scopes: list(&["profile"]), ..Principal::default() }
}

fn browser(fixture: &Fixture, id: u128, name: &str) -> String {
    let refresh_hash = refresh_hash(&format!("{id} {name}"));
    let session = StartSession { grants: grants(id, 0), scopes: None, refresh_hash };
    granted(fixture.as_ui(StartBrowserSession { session, browser: name.into() })).session
}

fn sessions(fixture: &Fixture, id: u128) -> Vec<OwnSession> {
    match fixture.query(&user(id), ListOwnSessions { token: None }) {
        Ok(Answer::OwnSessions(sessions)) => sessions,
        other => panic!("{other:?}"),
    }
}

fn end(fixture: &Fixture, id: u128, which: OwnSessions) -> Result<Reply, Refusal> {
    let ended = fixture.command(&user(id), EndOwnSessions { which });
    assert_eq!(fixture.bench.violations(), Vec::<String>::new());
    ended
}

#[test]
fn users_see_their_own_sessions_and_apps() {
    let fixture = Fixture::with_clients();
    let phone = browser(&fixture, 1, "Safari on iPhone");
    browser(&fixture, 2, "Firefox on Linux");
    fixture.bench.advance_secs(60);
    let app = fixture.session("rt_0");
    fixture.bench.advance_secs(3600);
    fixture.refresh("rt_0", "rt_1").unwrap();
    let found = sessions(&fixture, 1);
    let names: Vec<_> = found.iter().map(|one| (one.browser.as_str(), one.client_name.as_str())).collect();
    assert_eq!(names, [("", "Web"), ("Safari on iPhone", "")]);
    assert_eq!(found[0].refreshed_at.0 - found[0].started_at.0, 3_600_000);
    let apps = AuthorizedApp::of_sessions(&found);
    assert_eq!(apps.len(), 1);
    assert_eq!((apps[0].client_id.as_str(), apps[0].sessions), ("web", 1));
    assert_eq!(apps[0].scopes, app.scopes);

    // The caller's own session is marked.
    let token = fixture.session_token(&app).unwrap().token;
    let Ok(Answer::OwnSessions(marked)) = fixture.query(&user(1), ListOwnSessions { token: Some(token) })
    else {
        panic!()
    };
    assert_eq!(marked.iter().map(|one| one.current).collect::<Vec<_>>(), [true, false]);

    // Sessions that cannot be refreshed any more are not shown.
    fixture.command(&operator(), RevokeClient { client_id: "web".into(), expect: None }).unwrap();
    assert_eq!(sessions(&fixture, 1).iter().map(|one| &one.id).collect::<Vec<_>>(), [&phone]);
    fixture.command(&svc("setup"), EndAllSessions).unwrap();
    assert_eq!(sessions(&fixture, 1), []);
    let partner = Principal { subject: "web".into(), ..user(1) };
    assert_eq!(fixture.query(&partner, ListOwnSessions { token: None }), Err(Refusal::NotAUser));
}

#[test]
fn users_end_one_session_those_of_an_app_or_all_others() {
    let fixture = Fixture::with_clients();
    let (phone, laptop) = (browser(&fixture, 1, "phone"), browser(&fixture, 1, "laptop"));
    let stranger = browser(&fixture, 2, "stranger");
    let app = fixture.session("rt_0");
    let none = Err(Refusal::NoSuchSession);
    for missing in [stranger.as_str(), "ses_1", ""] {
        assert_eq!(end(&fixture, 1, OwnSessions::One(missing.into())), none, "{missing}");
    }
    assert_eq!(end(&fixture, 1, OwnSessions::OfClient("spa".into())), none);
    end(&fixture, 1, OwnSessions::One(phone.clone())).unwrap();
    assert_eq!(end(&fixture, 1, OwnSessions::One(phone)), none, "it has ended");
    end(&fixture, 1, OwnSessions::OfClient("web".into())).unwrap();
    assert_eq!(fixture.session_token(&app), Err(Refusal::NoSuchSession));
    browser(&fixture, 1, "tablet");
    end(&fixture, 1, OwnSessions::Except(Some(laptop.clone()))).unwrap();
    assert_eq!(sessions(&fixture, 1).iter().map(|one| &one.id).collect::<Vec<_>>(), [&laptop]);
    end(&fixture, 1, OwnSessions::Except(None)).unwrap();
    assert_eq!(sessions(&fixture, 1), []);
    assert_eq!(sessions(&fixture, 2).len(), 1);
}

#[test]
fn only_active_sessions_of_the_booking_ui_sign_in_at_the_consent_page() {
    let fixture = Fixture::with_clients();
    let found = |session: &str| match fixture.ask(GetBrowserSession { session: session.into() }) {
        Ok(Answer::BrowserSession(found)) => found.map(|found| found.grants.user),
        other => panic!("{other:?}"),
    };
    let own = browser(&fixture, 1, "x");
    assert_eq!(found(&own), Some(UserId(1)));
    assert_eq!(found(&fixture.session("rt_0").session), None, "the session of an app");
    assert_eq!(found("ses_1"), None);
    end(&fixture, 1, OwnSessions::One(own.clone())).unwrap();
    assert_eq!(found(&own), None);
}
