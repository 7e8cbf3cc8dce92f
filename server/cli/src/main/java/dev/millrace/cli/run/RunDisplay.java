package dev.millrace.cli.run;

import dev.millrace.cli.progress.NoteText;
import dev.millrace.cli.progress.ProgressBar;
import dev.millrace.connect.health.Trouble;
import dev.millrace.pipeline.graph.Account;
import dev.millrace.pipeline.graph.Completion;
import dev.millrace.pipeline.graph.Progress;
import dev.millrace.pipeline.report.RunReport;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Shows the progress, the troubles, the warnings and the repeated queries of a run. Not thread-safe. */
final class RunDisplay {
    /** A shorter run that ends by itself has its warnings in the summary only. */
    private static final long WARNINGS_AFTER_MS = 20_000;

    private final Console console;
    private final NoteText notes = new NoteText();
    private final List<LiveView> views;
    private final long startedMs;
    private final boolean finite;
    private final ProgressBar bar;
    private Set<String> failedChecks = Set.of();
    private final Set<String> shownWarnings = new HashSet<>();
    private Map<String, Trouble> troubles = Map.of();

    /** @param finite whether the run ends by itself */
    RunDisplay(Console console, List<LiveView> views, long startedMs, boolean finite) {
        this.finite = finite;
        this.bar = new ProgressBar(console.columns());
        this.console = console;
        this.views = views;
        this.startedMs = startedMs;
    }

    void show(Progress progress, long nowMs) {
        List<Account> accounts = progress.accounts();
        Map<String, Long> written = RunReport.byName(accounts, Account.Kind.SINK, Account::written);
        views.forEach(view -> view.lines(written, nowMs).forEach(console::line));
        if (!finite || showsWarnings(nowMs)) {
            accounts.forEach(part -> part.warnings().forEach(warning -> warn(part.name() + ": " + warning)));
        }
        if (!finite) {
            accounts.forEach(
                    part -> notes.lines(part.name(), part.problems().stream()).forEach(console::line));
        }
        showChanges(progress.troubles());
        boolean onlyBuilds =
                progress.worker().sourcesAreIdle() && !progress.building().isEmpty();
        Optional<Completion> completion = finite && !onlyBuilds ? Completion.of(progress) : Optional.empty();
        console.progress(
                completion
                        .map(share -> bar.line(share.done(), share.total(), nowMs))
                        .orElseGet(() -> progress.line((nowMs - startedMs) / 1000.0)),
                nowMs);
    }

    private void showChanges(Map<String, Trouble> current) {
        current.forEach((part, trouble) -> {
            if (!troubles.containsKey(part)) {
                console.line("warning: " + part + ": " + trouble.line());
            }
        });
        troubles.keySet().stream()
                .filter(part -> !current.containsKey(part))
                .forEach(part -> console.line(part + ": runs again"));
        troubles = current;
    }

    boolean showsWarnings(long nowMs) {
        return nowMs - startedMs >= WARNINGS_AFTER_MS;
    }

    /** Shows a check when it begins to fail, and when it passes again. */
    void showFindings(List<Problem> findings) {
        Map<String, Problem> failed = new TreeMap<>();
        findings.stream()
                .filter(found -> found.code() == Code.FAILED_CHECK)
                .forEach(found -> failed.put(
                        found.subject() == null ? "checks" : found.subject().name(), found));
        failed.forEach((check, problem) -> {
            if (!failedChecks.contains(check)) {
                console.line("warning: " + problem);
            }
        });
        failedChecks.stream()
                .filter(check -> !failed.containsKey(check))
                .forEach(check -> console.line(check + " passes again"));
        failedChecks = failed.keySet();
    }

    void warn(String warning) {
        if (shownWarnings.add(warning)) {
            console.line("warning: " + warning);
        }
    }
}
