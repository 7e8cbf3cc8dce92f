package dev.millrace.connect.rest;

import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.deployment.Annotations;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Takes the annotations of a deployment. They may contain passwords, so there is no GET. */
@Path("/deploy/deployments/{deployment}/annotations")
@Consumes(MediaType.APPLICATION_JSON)
public final class AnnotationsResource {

    private final Annotations annotations;

    AnnotationsResource(Annotations annotations) {
        this.annotations = annotations;
    }

    @PUT
    @Needs(HttpRole.ADMINISTER)
    public void put(@PathParam("deployment") String deployment, @Nullable Map<String, String> body) {
        Map<String, String> wanted = DeployResource.required(body);
        if (wanted.containsValue(null)) {
            throw RequestRefusedException.badRequest("An annotation is null: leave it out");
        }
        annotations.put(deployment, wanted);
    }
}
