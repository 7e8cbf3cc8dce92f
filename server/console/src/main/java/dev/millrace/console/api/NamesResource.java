package dev.millrace.console.api;

import dev.millrace.connect.access.HttpRole;
import dev.millrace.connect.access.Needs;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.connect.worker.deployment.Deployments;
import dev.millrace.console.ConsoleContext;
import dev.millrace.operations.schemas.Subjects;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import java.time.InstantSource;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;

/** Lists names for the completion of shells, one a line. Names that a terminal could take for commands are left out. */
@Path("/console/api/names/{kind}")
public final class NamesResource {
    /** The timeout of the completion scripts. */
    private static final int TIMEOUT_MS = 1_000;

    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}]");

    private final ConsoleContext context;

    NamesResource(ConsoleContext context) {
        this.context = context;
    }

    @GET
    @Produces("text/plain;charset=utf-8")
    @Needs(HttpRole.LOOK)
    public String list(@PathParam("kind") String kind) throws ExecutionException, InterruptedException {
        return names(kind)
                .filter(name -> !UNPRINTABLE.matcher(name).find())
                .distinct()
                .sorted()
                .map(name -> name + "\n")
                .collect(Collectors.joining());
    }

    private Stream<String> names(String kind) throws ExecutionException, InterruptedException {
        return switch (kind) {
            case "topics" ->
                context.admin().listTopics(new ListTopicsOptions().timeoutMs(TIMEOUT_MS)).names().get().stream();
            case "groups" ->
                context.admin().listGroups(new ListGroupsOptions().timeoutMs(TIMEOUT_MS)).valid().get().stream()
                        .map(GroupListing::groupId);
            case "subjects" ->
                context.schemaRegistryUrl().isEmpty()
                        ? Stream.empty()
                        : new Subjects(context.registrySettings()).names("").stream();
            case "connectors" -> context.worker().connectors().stream();
            case "deployments" -> new Deployments(context.worker(), InstantSource.system()).deployments().stream();
            case "deployed" -> Stream.concat(names("connectors"), names("deployments"));
            default ->
                throw RequestRefusedException.notFound("no names of " + kind
                        + ": expected topics, groups, subjects, connectors, deployments or deployed");
        };
    }
}
