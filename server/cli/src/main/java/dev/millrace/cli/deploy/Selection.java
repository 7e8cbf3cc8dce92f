package dev.millrace.cli.deploy;

import dev.millrace.cli.client.Connectors;
import dev.millrace.cli.client.RestClient;
import dev.millrace.connect.deploy.ConnectorSummary;
import dev.millrace.server.UserError;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The connectors and the whole deployments that a command names. */
public record Selection(List<String> connectors, List<String> deployments) {
    private static final int LISTED_MAX = 5;

    /**
     * Resolves names. A name stands for a deployment only if no connector has it.
     *
     * @throws UserError for an unknown name
     */
    public static Selection of(RestClient client, List<String> names) {
        var cluster = new Connectors(client);
        List<String> present = cluster.names();
        List<String> known = present.containsAll(names) ? List.of() : cluster.deployments();
        var selection = new Selection(new ArrayList<>(), new ArrayList<>());
        for (String name : names.stream().distinct().toList()) {
            if (present.contains(name)) {
                selection.connectors.add(name);
            } else if (known.contains(name)) {
                selection.deployments.add(name);
            } else {
                throw Connectors.unknown(
                        name, Stream.concat(present.stream(), known.stream()).toList(), remedy(known));
            }
        }
        return selection;
    }

    /** A pipeline's name may differ from that of its folder. */
    private static String remedy(List<String> deployments) {
        return "millrace get lists them"
                + (deployments.isEmpty() || deployments.size() > LISTED_MAX
                        ? ""
                        : "; for a whole pipeline, name " + String.join(" or ", deployments));
    }

    public static Selection ofDeployment(RestClient client, String deployment) {
        client.requireMillrace("--deployment");
        return new Selection(List.of(), List.of(deployment));
    }

    /**
     * Returns the selected connectors, and those of the selected deployments.
     *
     * @throws UserError when a deployment has none
     */
    public Map<String, ConnectorSummary> parts(RestClient client) {
        var cluster = new Connectors(client);
        Map<String, ConnectorSummary> parts =
                new LinkedHashMap<>(connectors.isEmpty() ? Map.of() : cluster.summaries(connectors));
        for (String deployment : deployments) {
            Map<String, ConnectorSummary> own = cluster.ofDeployment(deployment);
            if (own.isEmpty()) {
                throw noParts(deployment);
            }
            parts.putAll(own);
        }
        return parts;
    }

    public static UserError noParts(String deployment) {
        return new UserError("no connector in deployment " + deployment + ": millrace get lists the deployments");
    }
}
