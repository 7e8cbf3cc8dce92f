package dev.millrace.connector.social.source;

/** The supported networks. */
enum Network {
    BLUESKY("ws", "wss://jetstream2.us-east.bsky.network/subscribe"),
    MASTODON("http", ""),
    X("http", "https://api.x.com");

    /** The scheme of its addresses, without TLS. */
    final String scheme;

    /** Empty if the network has no central server. */
    final String defaultUrl;

    Network(String scheme, String defaultUrl) {
        this.scheme = scheme;
        this.defaultUrl = defaultUrl;
    }
}
