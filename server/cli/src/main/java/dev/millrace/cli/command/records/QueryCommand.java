package dev.millrace.cli.command.records;

import dev.millrace.cli.command.BrokerOptions;
import dev.millrace.cli.command.Command;
import dev.millrace.cli.command.Invocation;
import dev.millrace.cli.command.RegistryOptions;
import dev.millrace.cli.command.UsageException;
import dev.millrace.cli.survey.Survey;
import dev.millrace.connect.access.MissingAclException;
import dev.millrace.connect.access.Right;
import dev.millrace.operations.cluster.ClusterClient;
import dev.millrace.operations.query.LiveQuery;
import dev.millrace.operations.query.QueryTopics;
import dev.millrace.server.UserError;
import dev.millrace.sql.plan.SqlException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.cli.Options;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/** {@code millrace query}: answers SQL over topics. */
public final class QueryCommand extends Command {

    public QueryCommand() {
        super(
                "query",
                "SQL",
                "Answers a SELECT over topics, once or as they change. It only reads, and computes on this machine.");
    }

    @Override
    public Options options() {
        Options options = new Options()
                .addOption(Command.flag('f', "follow", "Keep the table up to date. Into a pipe, print its changes."))
                .addOption(Command.valued(
                        "table", "TOPIC", "The last record of each key is a row. Default for a compacted topic."))
                .addOption(Command.valued("events", "TOPIC", "Each record is a row. Default for any other topic."))
                .addOption(Command.output("json prints an object for each row."));
        return BrokerOptions.addTo(options).addOption(RegistryOptions.url());
    }

    @Override
    public int execute(Invocation invocation) throws UsageException, InterruptedException {
        return new Call(invocation).run();
    }

    /** A class of its own, so that listing the commands loads nothing of SQL. */
    private record Call(Invocation invocation) {

        int run() throws UsageException, InterruptedException {
            String sql = invocation.requiredArgument("SQL");
            boolean json = invocation.wantsJson();
            boolean follows = invocation.has("follow");
            boolean redraws = follows
                    && !json
                    && Boolean.getBoolean("millrace.terminal")
                    && !"dumb".equals(System.getenv("TERM"));
            var options = new LiveQuery.Options(follows, redraws ? QueryOutput.SCREEN_ROWS_MAX : Integer.MAX_VALUE);
            Map<String, QueryTopics.Kind> stated = statedKinds();
            var access = new TopicAccess(invocation);
            Map<String, Object> registry = access.registrySettings();
            try (var cluster = new Survey(BrokerOptions.accessOrDefault(invocation), invocation::progress)) {
                return access.withConsumer(false, consumer -> {
                    LiveQuery query = LiveQuery.open(sql, new Topics(cluster, stated), consumer, registry, options);
                    var output = new QueryOutput(query, invocation);
                    if (redraws) {
                        output.redraw();
                    } else {
                        output.print(json, follows);
                    }
                    return 0;
                });
            } catch (SqlException e) {
                boolean namesLine = e.line() > 0 && sql.lines().count() > 1;
                throw new UserError((namesLine ? "line " + e.line() + ": " : "") + e.getMessage(), e);
            } catch (TopicAuthorizationException e) {
                List<Right> rights = e.unauthorizedTopics().stream()
                        .map(topic -> Right.onTopic(AclOperation.READ, topic))
                        .toList();
                throw MissingAclException.of(e, refusal -> invocation.needs(rights))
                        .orElseThrow();
            }
        }

        private Map<String, QueryTopics.Kind> statedKinds() throws UsageException {
            Map<String, QueryTopics.Kind> kinds = new HashMap<>();
            invocation.values("table").forEach(topic -> kinds.put(topic, QueryTopics.Kind.TABLE));
            for (String topic : invocation.values("events")) {
                if (kinds.put(topic, QueryTopics.Kind.EVENTS) == QueryTopics.Kind.TABLE) {
                    throw new UsageException("--table and --events both name " + topic + ": choose one");
                }
            }
            return kinds;
        }
    }

    private record Topics(Survey cluster, Map<String, Kind> stated) implements QueryTopics {

        @Override
        public Collection<String> names() {
            ClusterClient client = cluster.client();
            stated.keySet().forEach(client::describe); // Refuses a misspelled one.
            return client.topicNames();
        }

        @Override
        public Kind kindOf(String topic) {
            return stated.containsKey(topic) ? stated.get(topic) : Kind.of(cluster.client(), topic);
        }
    }
}
