//! Serialises numbered rows with their contents as byte strings. bincode writes the same bytes as for lists of numbers, but copies them
//! at once.

use serde::{Deserialize, Deserializer, Serializer};
use serde_bytes::{ByteBuf, Bytes};

type Row = (u64, Vec<u8>);

pub(crate) fn serialize<S: Serializer>(rows: &[Row], serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_seq(rows.iter().map(|(number, content)| (number, Bytes::new(content))))
}

pub(crate) fn deserialize<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<Row>, D::Error> {
    let rows = Vec::<(u64, ByteBuf)>::deserialize(deserializer)?;
    Ok(rows.into_iter().map(|(number, content)| (number, content.into_vec())).collect())
}

#[cfg(test)]
mod tests {
    use protocol::codec;

    use crate::Delivery;

    #[test]
    fn the_bytes_are_those_of_lists_of_numbers() {
        let rows = vec![(7, (0..=255).collect::<Vec<u8>>()), (u64::MAX, Vec::new())];
        // A struct of three fields: an empty one at the end is left out.
        let as_lists = codec::encode(&(3_u8, "source", 3_u64, &rows));
        assert_eq!(codec::decode::<Delivery>(&as_lists).unwrap().rows, rows);
        assert_eq!(
            codec::encode(&Delivery { source: "source".into(), floor: 3, rows, traces: Vec::new() }),
            as_lists
        );
    }
}
