package dev.millrace.cli.client;

import dev.millrace.server.UserError;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * The address of a worker's REST API.
 *
 * @param url without credentials and without a slash at the end
 * @param authorization the header for the credentials in the user's URL
 */
record WorkerAddress(String url, @Nullable String authorization) {
    private static final int PORT_MAX = 65_535;

    /** Does not repeat the URL, which may contain a password. */
    private static final String INVALID =
            "the worker's URL is invalid: set --url or MILLRACE_URL to http[s]://[USER:PASSWORD@]HOST:PORT";

    static WorkerAddress parse(String text) {
        URI uri;
        try {
            uri = new URI((text.contains("://") ? "" : "http://") + text.strip());
        } catch (URISyntaxException e) {
            throw new UserError(INVALID, e);
        }
        if (!String.valueOf(uri.getScheme()).matches("(?i)https?")
                || uri.getHost() == null
                || uri.getPort() > PORT_MAX
                || uri.getQuery() != null
                || uri.getFragment() != null) {
            throw new UserError(INVALID);
        }
        String user = uri.getUserInfo();
        return new WorkerAddress(
                uri.getScheme() + "://" + uri.getRawAuthority().replaceFirst(".*@", "")
                        + uri.getRawPath().replaceFirst("/+$", ""),
                user == null
                        ? null
                        : "Basic " + Base64.getEncoder().encodeToString(user.getBytes(StandardCharsets.UTF_8)));
    }

    boolean usesTls() {
        return url.regionMatches(true, 0, "https", 0, 5);
    }

    @Override
    public String toString() {
        return url;
    }
}
