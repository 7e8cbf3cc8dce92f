package dev.millrace.pipeline.sql;

import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.connect.secret.KnownSecrets;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.config.Secrets;
import dev.millrace.rows.contract.problem.Problem;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/** Describes topics for {@code apply}, whose machine may reach neither the sources nor their secrets. Changes nothing. */
@Path(DescriptionsResource.PATH)
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
public final class DescriptionsResource {
    public static final String PATH = "/deploy/descriptions";

    private final ConnectWorker worker;

    public DescriptionsResource(ConnectWorker worker) {
        this.worker = worker;
    }

    @POST
    @Needs(HttpRole.ADMINISTER)
    public Response describe(Descriptions.@Nullable Request body) {
        if (body == null) {
            throw RequestRefusedException.badRequest("The body is empty: send the request as a JSON object");
        }
        Secrets secrets = worker.worker().secrets();
        try {
            return Response.ok(new WorkerDescriptions(worker.settings(), worker.tableCheck(), secrets).of(body))
                    .build();
        } catch (KafkaException e) {
            // The command words the problem with the keys of its file.
            Problem problem = Problem.from(e).hide(secrets::hide).hide(KnownSecrets.OF_PROCESS::hide);
            return Response.status(400)
                    .entity(Map.of("error_code", 400, "message", problem.toString(), "problem", problem))
                    .build();
        }
    }
}
