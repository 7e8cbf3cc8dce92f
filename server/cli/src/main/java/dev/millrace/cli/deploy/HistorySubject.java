package dev.millrace.cli.deploy;

import dev.millrace.cli.client.Connectors;
import dev.millrace.cli.client.RestClient;

/** The connector or deployment whose history a command uses. It may be deleted. */
public record HistorySubject(String name, boolean isDeployment) {
    /** Resolves a name. It stands for a deployment only if no connector has it, or has had it. */
    public static HistorySubject of(RestClient client, String name) {
        var connector = new HistorySubject(name, false);
        return new Connectors(client).deployments().contains(name)
                        && client.find(connector.path("history")).isEmpty()
                ? new HistorySubject(name, true)
                : connector;
    }

    /** Returns the path of one of its routes. */
    public String path(String route) {
        return RestClient.path("deploy", isDeployment ? "deployments" : "connectors", name, route);
    }
}
