package dev.millrace.cli.access;

import dev.millrace.connect.worker.definition.ConnectorDefinition;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The scheme, host and port of an HTTP address, in lower case. The host of a malformed address is empty. */
record Origin(String scheme, String host, String port) {

    private static final Pattern URL =
            Pattern.compile("(?:(https?)://)?(?:[^/?#]*@)?(\\[[^]/@]*]|[^/:?#@]+)(?::(\\d+))?(?:/.*)?");
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[::1]");

    static Origin of(String url) {
        Matcher parts = URL.matcher(url.strip().toLowerCase(Locale.ROOT));
        if (!parts.matches()) {
            return new Origin("http", "", "");
        }
        String scheme = parts.group(1) == null ? "http" : parts.group(1);
        String usualPort = scheme.equals("https") ? "443" : "80";
        return new Origin(scheme, parts.group(2), parts.group(3) == null ? usualPort : parts.group(3));
    }

    /** Returns whether no other machine can read the requests. */
    boolean isPrivate() {
        return scheme.equals("https") || LOOPBACK.matcher(host).matches();
    }

    boolean isOnAHostOf(String servers) {
        return ConnectorDefinition.list(servers).stream()
                .anyMatch(server -> of(server).host.equals(host));
    }

    @Override
    public String toString() {
        return scheme + "://" + host + ":" + port;
    }
}
