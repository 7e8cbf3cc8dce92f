package dev.millrace.connect.rest;

import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.code.CodeStore;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code /deploy/code}. An artifact arrives in pieces, because the size of a request is limited. Only PUT stores code: a
 * browser sends that method for a foreign page only after a CORS preflight, which no route allows.
 */
@Path("/deploy/code")
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class CodeResource {

    private final ConnectWorker worker;

    CodeResource(ConnectWorker worker) {
        this.worker = worker;
    }

    /** The digests of some artifacts. */
    public record Digests(List<String> digests) {
        public Digests {
            digests = List.copyOf(Objects.requireNonNull(digests, "digests is missing"));
        }
    }

    /** The body that begins an upload. */
    public record Artifact(String digest, long sizeBytes) {
        public Artifact {
            Objects.requireNonNull(digest, "digest is missing");
        }
    }

    /** An upload that has begun, and the size of all its pieces but the last. */
    public record Upload(String id, int pieceBytes) {}

    @POST
    @Path("/missing")
    @Needs(HttpRole.ADMINISTER)
    public Digests missing(@Nullable Digests body) {
        List<String> digests = DeployResource.required(body).digests();
        return new Digests(code().missing(digests));
    }

    @POST
    @Path("/uploads")
    @Needs(HttpRole.ADMINISTER)
    public Upload begin(@Nullable Artifact body) {
        Artifact artifact = DeployResource.required(body);
        return new Upload(code().beginUpload(artifact.digest(), artifact.sizeBytes()), CodeStore.PIECE_BYTES);
    }

    @PUT
    @Path("/uploads/{id}/pieces/{number}")
    @Consumes(MediaType.APPLICATION_OCTET_STREAM)
    @Needs(HttpRole.ADMINISTER)
    public void addPiece(@PathParam("id") String id, @PathParam("number") int number, byte @Nullable [] body) {
        code().addPiece(id, number, Objects.requireNonNullElse(body, new byte[0]));
    }

    @PUT
    @Path("/uploads/{id}/complete")
    @Needs(HttpRole.ADMINISTER)
    public void complete(@PathParam("id") String id) {
        code().completeUpload(id);
    }

    private CodeStore code() {
        return worker.worker().code();
    }
}
