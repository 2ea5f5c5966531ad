package auberge

import (
	"errors"
	"testing"
	"time"
)

// Signed as the server does, with OpenSSL: printf '1700000000.%s' "$BODY" | openssl dgst -sha256 -hmac whsec_new
const (
	webhookBody = `{"id":"evt_1","type":"user.created","created_at":"2023-11-14T22:13:20Z","test":false,"data":{"object":{"object":"user","id":"usr_1","test":false}}}`
	signedNew   = "144c7d2f0f94867c966d45b4cd3a78adc61bb501d8228f3e71fbc0d33a176e3a"
	signedOld   = "fc6a2e32fae190969f4edd66082d78d10d1f0b41911127df20ef73698e854242"

	unknownEvent  = `{"id":"evt_2","type":"spa.booked","created_at":"2023-11-14T22:13:20Z","test":true,"data":{"object":["a"]}}`
	signedUnknown = "3cad8d2ab4338ebd6b67b197ca365ee8f639ceaaa0f07cfea30a7423a1dcca14"
)

func TestEventsHaveTheDataOfTheirType(t *testing.T) {
	_, client := start(t, succeed(`{"items":[`+webhookBody+`,`+unknownEvent+`],"last_event_id":"evt_2"}`))
	page, err := client.Events.List(ctx, nil)
	if err != nil {
		t.Fatal(err)
	}
	if known := page.Items[0]; known.Type != UserCreatedEvent || known.Data.(*UserEventData).Object.ID != "usr_1" {
		t.Errorf("%+v", known)
	}
	delivered, err := verifyWebhook([]byte(unknownEvent), "t=1700000000,v1="+signedUnknown, "whsec_new", time.Unix(1_700_000_000, 0))
	if err != nil {
		t.Fatal(err)
	}
	for _, event := range []Event{page.Items[1], *delivered} {
		if event.Type != "spa.booked" || !event.Test || event.Data.(*UnknownEventData).Object.([]any)[0] != "a" {
			t.Errorf("%+v", event)
		}
	}
}

func TestWebhooksAreVerified(t *testing.T) {
	at := time.Unix(1_700_000_000, 0)
	both := "t=1700000000,v1=" + signedNew + ",v1=" + signedOld
	for _, test := range []struct {
		name, body, signature, secret string
		now                           time.Time
		valid                         bool
	}{
		{"new secret", webhookBody, both, "whsec_new", at, true},
		{"old secret", webhookBody, both, "whsec_old", at, true},
		{"within the tolerance", webhookBody, both, "whsec_new", at.Add(5 * time.Minute), true},
		{"too old", webhookBody, both, "whsec_new", at.Add(5*time.Minute + time.Second), false},
		{"from the future", webhookBody, both, "whsec_new", at.Add(-6 * time.Minute), false},
		{"other secret", webhookBody, both, "whsec_other", at, false},
		{"no secret", webhookBody, both, "", at, false},
		{"changed body", webhookBody + " ", both, "whsec_new", at, false},
		{"changed time", webhookBody, "t=1700000001,v1=" + signedNew, "whsec_new", at, false},
		{"no signature", webhookBody, "t=1700000000", "whsec_new", at, false},
		{"no header", webhookBody, "", "whsec_new", at, false},
	} {
		event, err := verifyWebhook([]byte(test.body), test.signature, test.secret, test.now)
		if (err == nil) != test.valid {
			t.Errorf("%s: %v", test.name, err)
		}
		if test.valid && event.Data.(*UserEventData).Object.ID != "usr_1" {
			t.Errorf("%s: %+v", test.name, event)
		}
		if !test.valid && test.secret != "" && !errors.Is(err, ErrSignature) {
			t.Errorf("%s: %v", test.name, err)
		}
	}
}
