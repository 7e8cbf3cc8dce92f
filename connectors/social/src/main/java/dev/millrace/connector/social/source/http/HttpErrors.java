package dev.millrace.connector.social.source.http;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connector.social.source.feed.DisconnectException;
import dev.millrace.connector.social.source.feed.Json;
import dev.millrace.rows.contract.problem.Text;
import java.net.URI;
import java.nio.channels.UnresolvedAddressException;
import java.util.List;

/** Converts error responses and I/O errors to one-line exceptions. These have no cause, which could contain the token. */
final class HttpErrors {

    private static final List<String> REASON_FIELDS =
            List.of("/errors/0/message", "/errors/0/detail", "/detail", "/error", "/title");

    private final Token token;

    HttpErrors(Token token) {
        this.token = token;
    }

    /**
     * Returns the exception for a temporary error.
     *
     * @throws RefusedException for a lasting one
     */
    DisconnectException ofResponse(URI uri, int status, String body, long retryAfterMs) {
        String message =
                uri.getScheme() + "://" + uri.getAuthority() + uri.getRawPath() + " answered " + status + reason(body);
        if (status == 429) {
            return new DisconnectException(DisconnectException.Kind.RATE_LIMIT, message, retryAfterMs);
        }
        if (status >= 500 || status == 408) {
            return new DisconnectException(DisconnectException.Kind.SERVER, message, retryAfterMs);
        }
        throw new RefusedException(status, Text.format("{}: {}", message, remedy(status)));
    }

    private String reason(String body) {
        JsonNode json = Json.parseOrMissing(body);
        return REASON_FIELDS.stream()
                .map(json::at)
                .filter(JsonNode::isTextual)
                .findFirst()
                .map(reason -> " (" + token.quote(reason.textValue()) + ")")
                .orElse("");
    }

    private Object remedy(int status) {
        if (status / 100 == 3) {
            return "redirects are not followed, so set url to the final address";
        }
        if (token.isPresent() && status == 401) {
            return Text.format("set {access.token} to a valid token");
        }
        if (token.isPresent() && (status == 402 || status == 403)) {
            return Text.format("check the permissions and the plan of the account behind {access.token}");
        }
        return "check url and the settings of the network";
    }

    DisconnectException ofError(Throwable error) {
        String reason = error.getClass().getSimpleName();
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof UnresolvedAddressException) {
                reason = "unknown host";
            } else if (cause.getMessage() != null) {
                reason = cause.getMessage();
            } else if (cause instanceof java.net.ConnectException) {
                reason = "connection refused";
            }
        }
        return DisconnectException.network(token.quote(reason));
    }
}
