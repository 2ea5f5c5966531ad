// Package auberge is the client of the API of Auberge, a hotel-booking platform.
//
// A [Client] has a group for each part of the API: client.Hotels, client.Reservations, client.Payments and others. Each
// operation takes a context, the ids of its path, its body or parameters, and options such as [IdempotencyKey]:
//
//	client, err := auberge.New(auberge.Config{URL: "https://hotels.example", ClientID: id, ClientSecret: secret})
//	hotels, err := client.Search.ListHotels(ctx, &auberge.SearchHotelsParams{City: "Munich"})
//
// Refused requests return a [Problem]; [CodeOf] tells which. Amounts are in minor units of their currency, and dates are
// ISO 8601 dates of the hotel, such as 2027-06-01.
//
// Optional members of types are pointers, except texts, dates and lists: these are absent if empty. In types whose name ends
// with Update, all optional members are pointers, because an absent member is unchanged. [Ptr] makes a pointer of a value;
// [Set] and [Null] fill members that can also be removed.
package auberge
