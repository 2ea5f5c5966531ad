package auberge

import "encoding/json"

// UnmarshalJSON reads an event, with the Data that its type has.
func (event *Event) UnmarshalJSON(text []byte) error {
	var head struct {
		Type string `json:"type"`
	}
	if err := json.Unmarshal(text, &head); err != nil {
		return err
	}
	// The same members without this method. The decoder fills the value that Data points to.
	type members Event
	*event = Event{Data: newEventData(head.Type)}
	return json.Unmarshal(text, (*members)(event))
}
