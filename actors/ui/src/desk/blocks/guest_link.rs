//! The buttons that replace, close and open the link of a block.

use contracts::reservations::{Block, BlockDetails, PutBlock, ReplaceBlockLink};
use input::Input;
use poem::{Response, handler};

use crate::desk::outcome;
use crate::kit::{Fields, PageContext, PageError, text};

#[derive(Clone, Copy, PartialEq, Eq, Input)]
enum LinkAction {
    Replace,
    Close,
    Open,
}

#[handler]
pub(in crate::desk) async fn act(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let action = fields.of_button::<LinkAction, LinkAction>(&context, "action")?;
    let (desk, Block { hotel, id: block, version, details, .. }) = super::open(&mut context).await?;
    let locale = context.locale;
    let call = context.keyed(&desk.call, &fields);
    let changed = if action == LinkAction::Replace {
        context.client().call(&call, ReplaceBlockLink { hotel, block, expect: None }).await
    } else {
        let details = BlockDetails { is_link_closed: action == LinkAction::Close, ..details };
        let put = PutBlock { hotel, block: Some(block), expect: Some(version), details, new_company: None };
        context.client().call(&call, put).await
    };
    let done = match action {
        LinkAction::Replace => text!(locale, "desk-block-link-replaced"),
        LinkAction::Close | LinkAction::Open => text!(locale, "desk-saved"),
    };
    outcome::redirect(&mut context, changed.map(|_| done), &super::href(&desk, block))
}
