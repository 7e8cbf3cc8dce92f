package dev.millrace.pipeline.simulation;

import static dev.millrace.pipeline.simulation.result.Invariant.FRESH_READS;
import static dev.millrace.pipeline.simulation.result.Invariant.HEALING;
import static dev.millrace.pipeline.simulation.result.Invariant.TRUE_VERDICTS;
import static dev.millrace.pipeline.simulation.result.Invariant.WHOLE_STATES;

import dev.millrace.pipeline.simulation.result.Invariant;
import dev.millrace.simulation.SourceChange;
import java.util.List;

/** Defects that the simulation must find, each as a change to the production code. */
enum BrokenRule {
    ANNOUNCES_WITHIN_TRANSACTION(
            WHOLE_STATES,
            "connect.position.MirrorPositions",
            "(completeness.isWhole() || (hasPosition && !isUnfinished)) && !needsConfirmation",
            "(completeness.isWhole() || hasPosition) && !needsConfirmation"),
    FORGETS_UNFINISHED_TRANSACTION(WHOLE_STATES, "connect.position.MirrorPositions", "port.setUnfinished(true);", ""),
    CHOOSES_POSITION_WITHOUT_AGREEMENT(
            WHOLE_STATES,
            "connect.position.PositionChoice",
            "if (image.agree(family, number, until)) {",
            "if (number >= -1) {"),
    COMPARES_WITHOUT_TOMBSTONES(
            WHOLE_STATES,
            "connect.mirror.Comparison",
            "out.accept(records.tombstone(record, deletes.next()[1]));",
            "deletes.next();"),
    ENDS_ROUND_EARLY(
            WHOLE_STATES, "streams.runtime.StepDriver", "!tasks.haveReached(requireNonNull(round).ends()) ||", ""),
    COMMITS_EACH_BUFFER(WHOLE_STATES, "connector.jdbc.sink.write.StepWriter", "void send() {", """
            void send() {
                sendPart();
                await();
                transaction().commit();
                transaction = null;
            }
            void sendPart() {
            """),
    IGNORES_MOVED_OFFSETS(
            Scenario.WAKING_SINK,
            WHOLE_STATES,
            "connector.jdbc.sink.offset.SinkOffsets",
            """
            if (to.size() > 1 && dialect.countsRowsOfBatches()) {
                update.addBatch();
                batched.add(partition);
            } else if (update.executeUpdate() != 1)
            """,
            "if (update.executeUpdate() < 0)"),
    EMPTIES_TABLE_BEFORE_STEP(WHOLE_STATES, "connector.jdbc.sink.write.Replacement", """
                    if (isAtPosition && store().read().containsKey(topic)) {
                        warnOfParts(topic);
                    }
                }
                seen.add(topic);
                if (!isAtPosition) {
                    deleteAtOnce(topic);
                }
            }
            private void deleteAtOnce(String topic) {
                try {
                    if (store().read().containsKey(topic)) {
                        warnOfParts(topic);
            """, """
                }
                seen.add(topic);
                deleteAtOnce(topic);
            }
            private void deleteAtOnce(String topic) {
                try {
                    if (store().read().containsKey(topic)) {
            """),
    IS_NEVER_BEHIND(
            Scenario.LONG_DELAY,
            TRUE_VERDICTS,
            "pipeline.verdict.Cause",
            "new Cause(Verdict.BEHIND,",
            "new Cause(Verdict.CURRENT,"),

    COMPARES_BEFORE_LOG_HAS_PASSED(
            WHOLE_STATES,
            "connector.jdbc.source.mirror.Readings",
            "return followsLog() ? after(log.mark()::getAsBoolean, this::compare) : this::compare;",
            "return this::compare;"),
    KEEPS_OFFSETS_OF_ROLLBACK(
            WHOLE_STATES,
            "connect.task.mirror.MirrorOutbox",
            "delivery.rollBack(); offsets.onAbort();",
            "delivery.rollBack();"),
    SKIPS_RECORDS_OF_EARLIER_TERM(Scenario.KILLED_JOB, WHOLE_STATES, "streams.lockstep.StepLeader", """
            if (!knowsEarlierRecords) {
                knowsEarlierRecords = true; // No report has the records of earlier terms.
                internalLookup.get().forEach(this::onWritten);
                lookUpOutput(nowMs);
            }
            Map<TopicPartition, Long> ends = endsToRead();
            """, """
            Map<TopicPartition, Long> ends = endsToRead();
            if (!knowsEarlierRecords) {
                knowsEarlierRecords = true;
                internalLookup.get().forEach(this::onWritten);
                lookUpOutput(nowMs);
            }
            """),
    TABLES_PASS_REPLACED_VIEW(
            WHOLE_STATES,
            "connect.whole.StepGoals",
            "sharingSource(topics, replaced.names())",
            "sharingSource(replaced.names(), topics)"),

    // The product has had these defects. A seed's steps shift with each change of the code, so the defects are kept in
    // place of their seeds.
    CHANGES_TABLE_OF_OPEN_LOAD(
            Scenario.CHANGED_FIRST_LOAD,
            HEALING,
            "connector.jdbc.sink.write.StepAttempts",
            """
            hasAlteredNewTable = true;
            if (replacement.follow(record, alteration) && replacement.followedChanges() > before)
            """,
            "if (replacement.follow(record, alteration) && before < 0)"),
    HIDES_BACKLOG_OF_MIRROR(
            TRUE_VERDICTS,
            "connector.jdbc.source.mirror.LogFollower",
            "sendHeartbeat(Math.min(lastCommitMs, marks.timeMs()), true);",
            "sendHeartbeat(clock.millis(), true);"),
    JUDGES_BY_BACKLOGS_ALONE(
            TRUE_VERDICTS, "pipeline.verdict.Upstream", "stage.times().get(writer.name())", "(SourceTime) null"),
    IS_NEVER_STALE_BEHIND_PAUSE(
            Scenario.LONG_DELAY,
            TRUE_VERDICTS,
            "pipeline.verdict.Upstream",
            "(isLoaded || isStopped)",
            "!isLoading && !isStopped"),
    DATES_VIEW_BY_NEWEST_POSITION(
            TRUE_VERDICTS, "connect.position.WriterHistory", "!read.isBehind(ends, topics)", "true"),
    NAMES_POSITION_OF_COMPARED_TABLE(
            FRESH_READS, "connect.position.LogPositions", "Collections.disjoint(position.except, topics)", "true"),
    LISTS_UNFILLED_TABLE(
            Scenario.CHANGED_FIRST_LOAD,
            WHOLE_STATES,
            "connect.position.Announcer",
            "!isLoading && stored.states.isEmpty()",
            "false"),
    KEEPS_OUTDATED_VIEW_GREEN(
            TRUE_VERDICTS, "pipeline.operate.replan.PlanWatch", "!found.isEmpty() && keepsPlan(job)", "job == null"),
    RECOMPUTES_WITH_OUTDATED_PLAN(HEALING, "pipeline.operate.rewind.Rewind", "plans.forEach(this::deploy);", ""),
    KEEPS_FORMER_ROWS_GREEN(
            Scenario.SECOND_DEPLOYMENT,
            TRUE_VERDICTS,
            "connector.jdbc.sink.offset.Restarts",
            "Code.UNVERIFIED.warn(",
            "Code.OTHER.warn("),
    KEEPS_LOST_BEGINNING_GREEN(
            Scenario.LOST_RECORDS,
            TRUE_VERDICTS,
            "connect.task.sink.SinkOffsetReset",
            "Code.LOST_BEGINNING.warn(",
            "Code.OTHER.warn("),
    TRUSTS_RELOAD_AFTER_LOSS(
            Scenario.LOST_RECORDS,
            TRUE_VERDICTS,
            "pipeline.operate.maintenance.Doubts",
            "store(worker, connector, hasEnded, doubts)",
            "store(worker, connector, hasEnded, List.of())"),
    KEEPS_EDITED_TARGET_GREEN(
            Scenario.EDITED_TARGET,
            TRUE_VERDICTS,
            "pipeline.operate.maintenance.Sweeper",
            "scrubber.scrubIfDue();",
            ""),
    DATES_REPLACED_ROWS(
            Scenario.LOST_RECORDS,
            TRUE_VERDICTS,
            "connect.worker.supervision.ActivityTracker",
            "isSuspended ? written.clear() : sourceTimes",
            "sourceTimes"),
    COMPARES_WITH_LOST_RECORDS(
            Scenario.LOST_RECORDS,
            HEALING,
            "connect.mirror.Comparison",
            "topic.hasLostRecords(snapshot.topic())",
            "false"),
    SKIPS_CHANGES_BETWEEN_RANGES(
            WHOLE_STATES,
            "connector.jdbc.source.mirror.MirroredTable",
            "state == State.UNLOADED && progress.isEmpty();",
            "state == State.UNLOADED;"),
    ANSWERS_WAIT_BY_EARLIER_MARK(
            FRESH_READS, "connect.position.WaitAnswers", "seen.lowerEntry(timeMs)", "seen.lastEntry()"),
    CALLS_TORN_JOIN_CURRENT(TRUE_VERDICTS, "pipeline.verdict.Upstream", "cause = torn(cause, compared);", ""),
    IGNORES_MIRROR_WITHOUT_TABLES(
            Scenario.LONG_DELAY,
            TRUE_VERDICTS,
            "pipeline.verdict.Verdicts",
            "part.type() == ConnectorType.SOURCE && mirrored(name).isEmpty()",
            "false");

    /** The invariant that a run with this defect must break. */
    final Invariant invariant;

    /** The scenario whose seeds find this defect; null if the search tries all seeds. */
    final Scenario scenario;

    final SourceChange change;

    BrokenRule(Invariant invariant, String className, String original, String replacement) {
        this(null, invariant, className, original, replacement);
    }

    BrokenRule(Scenario scenario, Invariant invariant, String className, String original, String replacement) {
        this.scenario = scenario;
        this.invariant = invariant;
        change = new SourceChange(
                List.of(".", "../connect-runtime", "../connectors/jdbc", "../streams-dsl", "../streams-sql"),
                "dev.millrace." + className,
                original.replace('\n', ' '),
                replacement);
    }
}
