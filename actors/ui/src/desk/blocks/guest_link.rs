//! The buttons that replace, close and open the link of a block.

use contracts::reservations::{Block, BlockDetails, PutBlock, ReplaceBlockLink};
use input::Input;
use poem::{Response, handler};

use crate::kit::{Fields, PageContext, PageError};

#[derive(Clone, Copy, PartialEq, Eq, Input)]
enum LinkAction {
    Replace,
    Close,
    Open,
}

#[handler]
pub(in crate::desk) async fn act(mut context: PageContext, fields: Fields) -> Result<Response, PageError> {
    let action = fields.of_button::<LinkAction, LinkAction>(&context, "action")?;
    let (mut desk, Block { hotel, id: block, version, details, .. }) = super::open(&mut context).await?;
    desk.call = context.keyed(&desk.call, &fields);
    let back = super::href(&desk, block);
    if action == LinkAction::Replace {
        let command = ReplaceBlockLink { hotel, block, expect: None };
        return desk.act(&mut context, command, "desk-block-link-replaced", &back).await;
    }
    let details = BlockDetails { is_link_closed: action == LinkAction::Close, ..details };
    let put = PutBlock { hotel, block: Some(block), expect: Some(version), details, new_company: None };
    desk.act(&mut context, put, "desk-saved", &back).await
}
