package dev.millrace.cli.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.millrace.cli.TextTable;
import dev.millrace.cli.access.LoginFile;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The processes of a cluster on this machine.
 *
 * @param schemaRegistryUrl null for a cluster without a schema registry
 * @param workerUrls null for a cluster without workers
 * @param commandConfig the administrator's login; null for an open cluster
 */
record LocalReport(
        String data,
        String bootstrapServers,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String schemaRegistryUrl,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String workerUrls,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String commandConfig,
        List<Member> nodes)
        implements Report {

    /**
     * @param http the URL of its console and metrics; null for none
     * @param pid null for a stopped node
     */
    record Member(
            int id,
            String address,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String http,

            @Nullable Long pid,
            String log) {}

    @Override
    public List<String> lines() {
        long running = nodes.stream().filter(node -> node.pid() != null).count();
        if (running == 0) {
            return List.of("cluster stopped; its data stays in " + data);
        }
        var table = new TextTable("node", "address", "pid", "log");
        for (Member node : nodes) {
            table.add(
                    node.id(),
                    node.address(),
                    node.pid() == null ? "stopped" : node.pid().toString(),
                    node.log());
        }
        String urls = nodes.stream().map(Member::http).filter(Objects::nonNull).collect(Collectors.joining(","));
        String http = urls.isEmpty() ? "" : "\nconsole and /metrics " + urls;
        String registry = schemaRegistryUrl == null ? "" : "\nschema registry " + schemaRegistryUrl;
        String login =
                commandConfig == null ? "" : "\nlog in as admin: set " + LoginFile.VARIABLE + " to " + commandConfig;
        return (table.render() + running + " of " + nodes.size() + " nodes running: bootstrap " + bootstrapServers
                        + registry + (workerUrls == null ? "" : "\nworkers " + workerUrls) + http + login)
                .lines()
                .toList();
    }
}
