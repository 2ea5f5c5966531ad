reviews-title = Opiniones de los huéspedes
reviews-count = { $count ->
    [one] { $count } opinión
   *[other] { $count } opiniones
}
reviews-rule = Solo pueden opinar los huéspedes que se han alojado aquí.
reviews-stayed = Estancia: { $month }
reviews-answer = Respuesta de { $hotel }
reviews-more = Opiniones anteriores
reviews-latest = Últimas opiniones

review-invite = ¿Qué tal su estancia?
review-invite-text = Su opinión ayuda a otros huéspedes a elegir y muestra al hotel lo que hace bien.
review-write = Escribir una opinión
review-title = Su estancia: { $hotel }
review-rating = ¿Qué nota le pone a su estancia?
review-rating-hint = 10 es excepcional y 1 es malo.
review-heading = Título
review-text = ¿Qué le ha gustado y qué se podría mejorar?
review-author = Nombre que se muestra con la opinión
review-note = Revisamos cada opinión antes de publicarla, y el hotel puede responderla. Una vez enviada, no se puede modificar.
review-back = Volver a la reserva
review-send = Enviar la opinión
review-pending = Gracias por su opinión. Aparecerá en la página del hotel en cuanto la hayamos revisado.
review-published = Gracias por su opinión. Ya está en la página del hotel.
review-rejected = No hemos publicado su opinión: { $reason }
review-already = Ya ha opinado sobre esta estancia.
review-too-early = Podrá opinar sobre su estancia a partir del { $date }.
review-rating-missing = Elija una nota del 1 al 10.
