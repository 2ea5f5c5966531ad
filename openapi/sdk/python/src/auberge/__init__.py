"""Client of the API of Auberge: search, book, pay, change and cancel.

```python
auberge = Auberge(url, client_id=client_id, client_secret=client_secret)
hotel = auberge.search.list_hotels(city="Munich", check_in=date(2027, 6, 1), check_out=date(2027, 6, 3)).first()
```

The resources and bodies are in `auberge.models`.
"""

from auberge import models
from auberge._client import AsyncAuberge, Auberge
from auberge._codes import ProblemCode
from auberge._pages import AsyncPages, Pages
from auberge.errors import AubergeError, ConnectionError, ProblemError, SignatureError, UnreachableError
from auberge.webhooks import verify_webhook

__all__ = [
    "AsyncAuberge",
    "AsyncPages",
    "Auberge",
    "AubergeError",
    "ConnectionError",
    "Pages",
    "ProblemCode",
    "ProblemError",
    "SignatureError",
    "UnreachableError",
    "models",
    "verify_webhook",
]
