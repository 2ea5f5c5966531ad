//! Splits a JSON array without parsing its objects.

use serde::de::IgnoredAny;

/// The texts of the objects of an array, whose `[` was read. They are parsed one by one later, so that one with an invalid member
/// fails alone. `None` if it is not an array of objects.
pub fn array_items(mut rest: &str) -> Option<Vec<&str>> {
    let mut items = Vec::new();
    if let Some(end) = rest.trim_start().strip_prefix(']') {
        return end.trim().is_empty().then_some(items);
    }
    loop {
        rest = rest.trim_start();
        if !rest.starts_with('{') {
            return None;
        }
        let mut values = serde_json::Deserializer::from_str(rest).into_iter::<IgnoredAny>();
        values.next()?.ok()?;
        let (item, after) = rest.split_at(values.byte_offset());
        items.push(item);
        rest = after.trim_start();
        match rest.strip_prefix(',') {
            Some(next) => rest = next,
            None => return (rest.strip_prefix(']')?.trim().is_empty()).then_some(items),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::array_items;

    #[test]
    fn arrays_are_split_into_the_texts_of_their_objects() {
        for (array, expected) in [
            ("[]", Some(vec![])),
            (" ] \n", Some(vec![])),
            (
                "{\"a\":[1,{}]} , {\"b\":\"},{\",\"b\":2}\n]",
                Some(vec!["{\"a\":[1,{}]}", "{\"b\":\"},{\",\"b\":2}"]),
            ),
            ("{}]x", None),
            ("{},]", None),
            ("{} {}]", None),
            ("{}", None),
            ("{\"a\":}]", None),
            ("7]", None),
            ("", None),
        ] {
            assert_eq!(array_items(array.strip_prefix('[').unwrap_or(array)), expected, "{array}");
        }
    }
}
