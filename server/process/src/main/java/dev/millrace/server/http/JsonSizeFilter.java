package dev.millrace.server.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.millrace.connect.rest.ErrorMapper;
import dev.millrace.rows.contract.problem.Code;
import io.undertow.util.StatusCodes;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Locale;

/** Refuses a JSON object with very many members. Java's immutable maps take quadratic time for names with equal hash codes. */
@Provider
final class JsonSizeFilter implements ContainerRequestFilter {

    private static final int MEMBERS_MAX = 10_000;

    private static final int MEMBER_BYTES_MIN = 5;

    private static final JsonFactory JSON = new JsonFactory();

    @Override
    public void filter(ContainerRequestContext request) throws IOException {
        MediaType type = request.getMediaType();
        boolean isShort = request.getLength() >= 0 && request.getLength() < MEMBERS_MAX * MEMBER_BYTES_MIN;
        if (isShort
                || !request.hasEntity()
                || (type != null
                        && !type.isWildcardSubtype()
                        && !type.getSubtype().toLowerCase(Locale.ROOT).endsWith("json"))) {
            return;
        }
        byte[] body = request.getEntityStream().readAllBytes();
        request.setEntityStream(new ByteArrayInputStream(body));
        if (hasTooManyMembers(body)) {
            int status = StatusCodes.REQUEST_ENTITY_TOO_LARGE;
            request.abortWith(Response.status(status)
                    .type(MediaType.APPLICATION_JSON)
                    .header(ErrorMapper.PROBLEM, Code.OTHER)
                    .entity(new ErrorMapper.Body(
                            status,
                            "The body has an object with more than " + MEMBERS_MAX + " members: send a smaller one"))
                    .build());
        }
    }

    private static boolean hasTooManyMembers(byte[] body) {
        try (JsonParser json = JSON.createParser(body)) {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token == JsonToken.FIELD_NAME && json.getParsingContext().getEntryCount() > MEMBERS_MAX) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            return false; // The route refuses malformed JSON in its own words.
        }
    }
}
