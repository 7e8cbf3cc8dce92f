package dev.millrace.console.views;

import static dev.millrace.pipeline.declaration.Pipeline.View.URL;

import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plugin.Ends;
import dev.millrace.connect.secret.KnownSecrets;
import dev.millrace.connect.worker.ConnectWorker;
import dev.millrace.connect.worker.answer.ConnectorStatus;
import dev.millrace.connect.worker.config.ConfigSecrets;
import dev.millrace.connect.worker.supervision.StatusView;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.show.ViewQuery;
import dev.millrace.rows.contract.end.EndType;
import dev.millrace.rows.contract.end.Trait;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.KafkaException;

/** Runs the query of a view on a worker, with the drivers and the config providers of its connectors. Any thread. */
record ViewReader(ConnectWorker worker) {

    static final int ROWS_MAX = 1_000;

    private static final int VALUE_LENGTH_MAX = 200;
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Runs the query here. An embedded database of another worker stays closed, since opening it could take its lock from the sink. */
    ViewResult read(Pipeline.View stored) {
        return read(stored, holder -> ViewResult.absent("The database has moved to the worker " + holder));
    }

    /** @param elsewhere gets the worker in which the database is embedded, if that is another */
    ViewResult read(Pipeline.View stored, Function<String, ViewResult> elsewhere) {
        try {
            List<ConnectorPlan> users = connectorsOf(stored);
            Pipeline.View view = resolved(stored);
            Optional<String> holder = otherHolder(view, users);
            if (holder.isPresent()) {
                return elsewhere.apply(holder.get());
            }
            return exists(view) ? query(view, users) : ViewResult.absent("The database does not exist yet");
        } catch (PipelineException | KafkaException e) {
            return ViewResult.failed(KnownSecrets.OF_PROCESS.hide(String.valueOf(e.getMessage())));
        }
    }

    private List<ConnectorPlan> connectorsOf(Pipeline.View view) {
        ConfigSecrets secrets = worker.configSecrets();
        return worker.worker().storage().plan().image().connectors().values().stream()
                .filter(plan -> view.sharesDatabaseWith(
                        secrets.revealed(Map.of(URL, plan.config().getOrDefault(URL, "")))))
                .toList();
    }

    /** Resolves references to config providers. The worker then hides the secrets in errors and in its log. */
    private Pipeline.View resolved(Pipeline.View view) {
        return Pipeline.View.of(view.title(), worker.worker().secrets().resolve(view.login()), view.query());
    }

    private Optional<String> otherHolder(Pipeline.View view, List<ConnectorPlan> users) {
        Map<String, String> sink = Map.of(URL, view.url());
        if (!ends().sink(sink).traits(sink).contains(Trait.IN_PROCESS)) {
            return Optional.empty();
        }
        StatusView statuses = worker.worker().statuses();
        List<String> holders = users.stream()
                .flatMap(plan -> statuses.tasks(plan.name()).stream())
                .map(ConnectorStatus.Task::workerId)
                .toList();
        return holders.contains(statuses.workerId())
                ? Optional.empty()
                : holders.stream().findFirst();
    }

    /** Opening an embedded database would create its file. */
    private boolean exists(Pipeline.View view) {
        return !ends().isUrl(view.url())
                || ends().embedded(view.url(), Path.of(""))
                        .map(EndType.Embedded::file)
                        .map(Files::exists)
                        .orElse(true);
    }

    private Ends ends() {
        return worker.worker().plugins().ends();
    }

    private ViewResult query(Pipeline.View view, List<ConnectorPlan> users) {
        var query = new ViewQuery(
                view,
                ends(),
                users.stream().map(user -> worker.classLoader(user.config())).toList());
        return query.boundedRows(ROWS_MAX, VALUE_LENGTH_MAX, TIMEOUT)
                .map(ViewResult::of)
                .orElseGet(() -> ViewResult.absent("So far, " + query.missingTable()));
    }
}
