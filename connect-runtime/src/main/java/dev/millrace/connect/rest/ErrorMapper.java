package dev.millrace.connect.rest;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import dev.millrace.connect.access.MissingRightsException;
import dev.millrace.connect.plugin.PluginNotFoundException;
import dev.millrace.connect.secret.KnownSecrets;
import dev.millrace.connect.worker.code.CodeException;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.ProblemException;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Converts errors to Kafka Connect's error bodies. */
@Provider
public final class ErrorMapper implements ExceptionMapper<Exception> {

    /** The header with the {@link Code} of an error. Strict clients of Kafka Connect refuse further fields in the body. */
    public static final String PROBLEM = "Millrace-Problem";

    private static final Logger LOG = LoggerFactory.getLogger(ErrorMapper.class);

    /** The body of all errors. */
    public record Body(
            @JsonProperty("error_code") int errorCode,
            @Nullable String message) {}

    /** The body of a refusal for lack of ACLs. It has the parts of its message too, of which a page makes commands. */
    public record Refusal(
            @JsonProperty("error_code") int errorCode,
            @Nullable String message,
            Missing missing) {}

    /** A {@link MissingRightsException} in parts. */
    public record Missing(String reason, String user, List<Grant> rights) {}

    /** A right in the words of {@code millrace acls}. */
    public record Grant(String operation, String type, String name) {}

    @Override
    public Response toResponse(Exception error) {
        return answer(error);
    }

    static Response answer(Exception error) {
        if (error instanceof MissingRightsException refused) {
            return refusal(refused);
        }
        int status = status(error);
        boolean explained = error instanceof RequestRefusedException
                && (error.getCause() == null || error.getCause() instanceof ProblemException);
        if (status >= Response.Status.INTERNAL_SERVER_ERROR.getStatusCode() && !explained) {
            LOG.error("Request failed", error);
        }
        String message = message(error);
        return Response.status(status)
                .type(MediaType.APPLICATION_JSON_TYPE)
                .header(PROBLEM, RequestRefusedException.codeOf(error))
                .entity(new Body(status, message == null ? null : KnownSecrets.OF_PROCESS.hide(message)))
                .build();
    }

    private static Response refusal(MissingRightsException error) {
        List<Grant> grants = error.rights().stream()
                .map(right -> new Grant(right.operationWord(), right.typeWord(), right.name()))
                .toList();
        int status = Response.Status.FORBIDDEN.getStatusCode();
        return Response.status(status)
                .type(MediaType.APPLICATION_JSON_TYPE)
                .header(PROBLEM, Code.ACCESS_DENIED)
                .entity(new Refusal(status, error.getMessage(), new Missing(error.reason(), error.user(), grants)))
                .build();
    }

    private static int status(Exception error) {
        return switch (error) {
            case RequestRefusedException refused -> refused.status();
            case CodeException code -> code.status();
            case WebApplicationException web -> web.getResponse().getStatus();
            case JsonProcessingException _, PluginNotFoundException _ -> Response.Status.BAD_REQUEST.getStatusCode();
            default -> Response.Status.INTERNAL_SERVER_ERROR.getStatusCode();
        };
    }

    private static @Nullable String message(Exception error) {
        if (error instanceof WebApplicationException web
                && String.valueOf(web.getMessage()).startsWith("RESTEASY")) {
            Response.StatusType status = web.getResponse().getStatusInfo();
            return "HTTP " + status.getStatusCode() + " " + status.getReasonPhrase();
        }
        if (error instanceof JsonProcessingException json) {
            return "The body is no JSON of the expected form: " + problem(json);
        }
        return error.getMessage();
    }

    /** The parser's own messages quote from the body, which may be a password without its quotation marks. */
    private static String problem(JsonProcessingException error) {
        if (error instanceof UnrecognizedPropertyException unknown) {
            return "the field " + unknown.getPropertyName() + " is none of " + unknown.getKnownPropertyIds();
        }
        JsonLocation at = error.getLocation();
        return (error instanceof MismatchedInputException ? "a value of the wrong type" : "a syntax error")
                + (at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr());
    }
}
