package dev.millrace.console.query;

import dev.millrace.connect.access.BrokerLogin;
import dev.millrace.connect.access.Caller;
import dev.millrace.connect.access.Right;
import dev.millrace.connect.worker.config.RequestRefusedException;
import dev.millrace.console.ConsoleContext;
import dev.millrace.console.identity.Identity;
import dev.millrace.operations.cluster.Deadline;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Keeps a process for each page with a query, while the page asks for its state, up to an hour. No method waits for a query. Any thread. */
public final class QuerySessions implements AutoCloseable {

    private static final int PROCESSES_MAX = 4;
    private static final int PROCESSES_OF_USER_MAX = 2;
    private static final Duration UNASKED_MAX = Duration.ofMinutes(2);

    /** Ends the query of a page that stays open, and is forgotten. */
    private static final Duration RUN_MAX = Duration.ofHours(1);

    private record Page(KafkaPrincipal user, String id) {}

    private record Session(QueryProcess process, Deadline limit, Deadline expiry) {
        Session(QueryProcess process, Deadline limit) {
            this(
                    process,
                    limit,
                    new Deadline(
                            Math.min(limit.endNs(), Deadline.after(UNASKED_MAX).endNs())));
        }
    }

    private final ConsoleContext context;
    private final Map<Page, Session> sessions = new HashMap<>();

    public QuerySessions(ConsoleContext context) {
        this.context = context;
    }

    /** Replaces the query of a page. */
    public synchronized void start(Caller caller, String id, String sql, boolean follows) {
        BrokerLogin login = Identity.of(caller, context).consumerLogin();
        var page = new Page(caller.principal(), id);
        Session former = sessions.get(page);
        if (former != null && former.process().isReusable()) {
            begin(page, former.process()).start(sql, follows, login.clientSettings());
            return;
        }
        end(page);
        makeRoom(caller);
        begin(page, new QueryProcess(context)).start(sql, follows, login.clientSettings());
        if (former == null) {
            login.ended().thenRun(() -> end(page));
            endWhenExpired(page);
        }
    }

    private QueryProcess begin(Page page, QueryProcess process) {
        sessions.put(page, new Session(process, Deadline.after(RUN_MAX)));
        return process;
    }

    /** Ends an idle process, or else the user's own query that has been unasked for longest. */
    private void makeRoom(Caller caller) {
        long own = sessions.keySet().stream()
                .filter(page -> page.user().equals(caller.principal()))
                .count();
        boolean hasShare = caller.isLoggedIn() && own >= PROCESSES_OF_USER_MAX;
        if (hasShare || sessions.size() >= PROCESSES_MAX) {
            end(sessions.entrySet().stream()
                    .filter(each -> each.getKey().user().equals(caller.principal())
                            || (!hasShare && !each.getValue().process().isBusy()))
                    .min(Map.Entry.comparingByValue(Comparator.comparing(
                                    (Session session) -> session.process().isBusy())
                            .thenComparingLong(session -> session.expiry().endNs())))
                    .orElseThrow(() -> new RequestRefusedException(
                            503,
                            "Other users run " + PROCESSES_MAX
                                    + " queries on this node: try again, or use millrace query"))
                    .getKey());
        }
    }

    private synchronized void endWhenExpired(Page page) {
        Session session = sessions.get(page);
        if (session == null || session.expiry().hasPassed()) {
            end(page);
        } else {
            CompletableFuture.delayedExecutor(session.expiry().left().toNanos(), TimeUnit.NANOSECONDS)
                    .execute(() -> endWhenExpired(page));
        }
    }

    public synchronized QueryFrame frame(Caller caller, String id) {
        var page = new Page(caller.principal(), id);
        Session session = sessions.get(page);
        if (session == null) {
            throw RequestRefusedException.notFound(
                    "The query was stopped, since it ran for an hour, its page was hidden, or a newer one needed its place: run it again");
        }
        sessions.put(page, new Session(session.process(), session.limit()));
        QueryFrame frame = session.process().latest();
        List<String> denied =
                frame.failure() == null ? List.of() : frame.failure().denied();
        if (denied.isEmpty()) {
            return frame;
        }
        List<Right> rights = denied.stream()
                .map(topic -> Right.onTopic(AclOperation.READ, topic))
                .toList();
        return Identity.of(caller, context).needing(rights, () -> {
            throw new TopicAuthorizationException(Set.copyOf(denied));
        });
    }

    public void stop(Caller caller, String id) {
        end(new Page(caller.principal(), id));
    }

    private synchronized void end(Page page) {
        Session session = sessions.remove(page);
        if (session != null) {
            session.process().close();
        }
    }

    @Override
    public synchronized void close() {
        List.copyOf(sessions.keySet()).forEach(this::end);
    }
}
