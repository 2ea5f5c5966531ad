//! After a double click, the browser shows the page that one click leads to.

use super::{Run, check};
use crate::conformance::stage::Stage;

#[test]
fn a_form_that_is_posted_twice_leads_to_the_same_page() {
    check(async |run, cases| {
        run.live(&run.script.expanded(&["opening", "recent"].map(str::to_owned))).await;
        run.scene.server.served.add_id_token_key().await;
        let mut forms = cases.clone();
        forms.retain(|(_, name)| name.starts_with("POST /") && !name.starts_with("POST /operate"));
        let results = run.each_case(&forms, difference).await;
        let finding = |((_, name), result): (&(_, String), Result<Option<String>, String>)| match (
            result,
            run.script.differs_twice.contains(name),
        ) {
            (Err(why), _) => Some(format!("{name} fails: {why}")),
            (Ok(Some(difference)), false) => Some(format!("{name}: {difference}")),
            (Ok(None), true) => Some(format!("{name} needs no exception")),
            (Ok(_), _) => None,
        };
        forms.iter().zip(results).filter_map(finding).collect()
    });
}

/// Where the text of the page after the second post departs from that after the first.
async fn difference(run: &mut Run<'_>, name: &str) -> Result<Option<String>, String> {
    let (page, _) = run.script.page(name).unwrap();
    let request = page.request(&mut run.scene, true).await?;
    let mut texts = Vec::new();
    for request in [request.repeated(), request] {
        let answer = request.await;
        run.scene.server.settle().await;
        texts.push(page.text_after(&run.scene, answer).await);
    }
    let common = texts[0].chars().zip(texts[1].chars()).take_while(|(first, second)| first == second).count();
    let rest = |text: &String| text.chars().skip(common.saturating_sub(20)).take(120).collect::<String>();
    Ok((texts[0] != texts[1]).then(|| format!("{:?} instead of {:?}", rest(&texts[1]), rest(&texts[0]))))
}
