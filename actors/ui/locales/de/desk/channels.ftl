desk-channels = Kanäle
desk-channels-inbox = Eingang
desk-channels-feeds = Kalender-Feeds
desk-channels-manager = Channel-Manager
