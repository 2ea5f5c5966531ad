desk-earlier-reviews = Opiniones anteriores
desk-hotel-reply = Respuesta del hotel
desk-later-reviews = Opiniones posteriores
desk-no-reviews-to-check = No hay opiniones por revisar.
desk-publish = Publicar
desk-moderation-hint = Publique toda opinión que describa una estancia, buena o mala. Rechace insultos, publicidad y datos personales de terceros.
desk-reject = Rechazar
desk-reply-published = La respuesta está en la página del hotel.
desk-reply-removed = Se ha quitado la respuesta.
desk-review-published = Se ha publicado la opinión.
desk-review-rejected = Se ha rechazado la opinión. El huésped ve el motivo.
desk-reviews-to-check = Opiniones por revisar
desk-save-reply = Guardar respuesta
desk-reply-hint = Se muestra públicamente bajo la opinión. Déjela vacía para quitarla.
desk-no-reviews = Aún no hay opiniones. Los huéspedes pueden escribir una después del check-out.
desk-reviews-pending = { $count ->
    [one] { $count } opinión espera la revisión de un administrador. Aparecerá aquí cuando se publique.
   *[other] { $count } opiniones esperan la revisión de un administrador. Aparecerán aquí cuando se publiquen.
    }
