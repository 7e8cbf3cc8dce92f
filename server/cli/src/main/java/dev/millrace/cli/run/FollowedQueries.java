package dev.millrace.cli.run;

import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.graph.Account;
import dev.millrace.pipeline.graph.Progress;
import dev.millrace.pipeline.job.JobConfig;
import dev.millrace.server.assembly.MillraceServer;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Plans the queries of a run without an end again when their input changes, and deploys the {@link WidenedQueries}. Not thread-safe. */
final class FollowedQueries implements RunWatch.Renewal {
    private static final Logger LOG = LoggerFactory.getLogger(FollowedQueries.class);

    /** The pause after a look at the files, as a multiple of its time. */
    private static final int PAUSE_FACTOR = 20;

    private final Supplier<PipelinePart> planner;
    private final RunSession first;
    private final MillraceServer server;
    private long seenRecords;
    private long dueNs = System.nanoTime();

    FollowedQueries(Supplier<PipelinePart> planner, RunSession first) {
        this.planner = planner;
        this.first = first;
        this.server = first.server();
    }

    @Override
    public boolean maybeDeploy(Progress progress) throws InterruptedException {
        boolean hasFailed = progress.failures()
                .anyMatch(failure -> !progress.isWait(failure)
                        && JobConfig.isQuery(server.connectWorker().config(failure.connector())));
        if (server.runsOperation() || !(hasFailed || haveFilesChanged(progress))) {
            return false;
        }
        PipelinePart part;
        try {
            part = planner.get();
        } catch (PipelineException e) {
            LOG.info("The queries keep their plans, and refuse the values that don't fit: error={}", e.getMessage());
            return false;
        }
        RunSession session = first.with(part);
        boolean recomputes = part.configs().entrySet().stream().allMatch(this::isQueryOrUnchanged)
                && new WidenedQueries(part, server, first.stop(), first.console()).rewind(session);
        if (recomputes) {
            session.deploy(job -> false);
            seenRecords = 0;
        }
        return recomputes;
    }

    /** The user may have edited a job in Java meanwhile. */
    private boolean isQueryOrUnchanged(Map.Entry<String, Map<String, String>> connector) {
        return JobConfig.isQuery(connector.getValue())
                || (server.connectWorker().connectors().contains(connector.getKey())
                        && connector.getValue().equals(server.connectWorker().config(connector.getKey())));
    }

    private boolean haveFilesChanged(Progress progress) {
        long records = progress.accounts().stream()
                .filter(account -> account.kind() == Account.Kind.SOURCE)
                .mapToLong(Account::read)
                .sum();
        long startNs = System.nanoTime();
        if (records == seenRecords || startNs - dueNs < 0) {
            return false;
        }
        seenRecords = records;
        boolean haveChanged = first.descriptions().haveFilesChanged();
        dueNs = startNs + PAUSE_FACTOR * (System.nanoTime() - startNs);
        return haveChanged;
    }
}
