package dev.millrace.pipeline.plan;

import static java.util.Objects.requireNonNull;

import dev.millrace.connect.job.AbstractJobConnector;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.code.CodeFiles;
import dev.millrace.pipeline.code.JobCode;
import dev.millrace.pipeline.declaration.DeclaredConnector;
import dev.millrace.pipeline.declaration.Durations;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.declaration.Place;
import dev.millrace.pipeline.declaration.Places;
import dev.millrace.pipeline.declaration.Sql;
import dev.millrace.pipeline.job.JobConfig;
import dev.millrace.pipeline.job.JobInspection;
import dev.millrace.pipeline.job.StateSetting;
import dev.millrace.pipeline.plan.shortform.ShortForm;
import dev.millrace.pipeline.sql.ChecksQuery;
import dev.millrace.pipeline.sql.SqlJob;
import dev.millrace.rows.contract.problem.Text;
import dev.millrace.sql.plan.LongSettings;
import dev.millrace.sql.plan.PlanJson;
import dev.millrace.sql.plan.QueryPlan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLClassLoader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A job as workers run it. */
public record PlannedJob(JobConfig config, JobCode code, JobInspection inspection) {

    private static final long TICK_MS_MIN = 1_000;

    /**
     * Builds the job's topology.
     *
     * @throws PipelineException with the job's line
     */
    static PlannedJob of(Pipeline pipeline, String name, JobCode code) {
        return of(
                pipeline,
                JobConfig.of(pipeline, name, code.className(), code.digests())
                        .withDefaults(ShortForm.defaultsOfJobs(pipeline)),
                code);
    }

    /** Does the same for a job in SQL, with the stored form of its plan. */
    static PlannedJob of(Pipeline pipeline, String name, String plan, List<String> wholeTopics, JobCode code) {
        Map<String, String> settings = new TreeMap<>(Map.of(SqlJob.PLAN, plan));
        if (!wholeTopics.isEmpty()) {
            settings.put(SqlJob.WHOLE_TOPICS, String.join(",", wholeTopics));
        }
        Sql sql = requireNonNull(requireNonNull(pipeline.jobs().get(name)).sql());
        Place place = pipeline.places().place("jobs", name);
        Sql.Options options = sql.options();
        if (options.idle() != null) {
            long idleMs = Durations.parseMs(options.idle(), "length of time", place.child("idle"));
            settings.put(SqlJob.IDLE_MS, Long.toString(Math.max(1, idleMs)));
        }
        if (options.tick() != null) {
            long tickMs = Durations.parseMs(options.tick(), "length of time", place.child("tick"));
            if (tickMs < TICK_MS_MIN) {
                throw place.child("tick").error("a job reads the clock only once a second: choose 1s or more");
            }
            settings.put(SqlJob.TICK_MS, Long.toString(tickMs));
        }
        if (!sql.checks().isEmpty()) {
            settings.put(ChecksQuery.NAMES, String.join(",", sql.checks().keySet()));
        }
        sql.checks().forEach((check, query) -> {
            if (query.options().onlyWarns()) {
                settings.merge(ChecksQuery.WARNINGS, check, (earlier, later) -> earlier + "," + later);
            }
        });
        return of(
                pipeline,
                JobConfig.of(pipeline, name, SqlJob.CLASS, code.digests())
                        .withSettings(settings)
                        .withDefaults(ShortForm.defaultsOfJobs(pipeline)),
                code);
    }

    /** Returns the plan of a job in SQL. */
    public Optional<QueryPlan> query() {
        return code.className().equals(SqlJob.CLASS)
                ? Optional.ofNullable(config.settings().get(SqlJob.PLAN)).map(PlanJson::read)
                : Optional.empty();
    }

    /** Returns this job in the expanded pipeline. Its topology is built again only if a connector has decided its format. */
    PlannedJob in(Pipeline expanded) {
        JobConfig complete = JobConfig.of(expanded, config.name(), code.className(), code.digests())
                .withSettings(config.settings());
        return complete.equals(config) ? this : of(expanded, complete, code);
    }

    /** See {@link JobConfig#forRun}. */
    PlannedJob forRun(boolean finite) {
        return new PlannedJob(config.forRun(finite), code, inspection);
    }

    private static PlannedJob of(Pipeline pipeline, JobConfig config, JobCode code) {
        String name = config.name();
        try (URLClassLoader classes = code.loader()) {
            return new PlannedJob(config, code, JobInspection.of(config, classes, code.outputs()));
        } catch (PipelineException e) {
            throw new PipelineException(Text.of(pipeline.places().at("jobs", name), ": " + e.getMessage()), e);
        } catch (IOException e) {
            throw new UncheckedIOException("The jars of job " + name + " can't be closed", e);
        }
    }

    /** Returns the job's connector, with the lines of its keys. */
    DeclaredConnector connector(Pipeline pipeline) {
        Places places = pipeline.places();
        String name = config.name();
        Map<String, Integer> lines = new HashMap<>();
        config.config()
                .keySet()
                .forEach(key -> lines.put(
                        AbstractJobConnector.CONFIG_PREFIX + key, places.line(List.of("jobs", name, "config", key))));
        config.settings()
                .keySet()
                .forEach(key -> lines.put(
                        AbstractJobConnector.SETTINGS_PREFIX + key,
                        places.line(List.of("jobs", name, "settings", key))));
        Map<String, String> complete = config.toMap();
        if (!code.artifacts().isEmpty()) {
            complete.put(CodeFiles.SETTING, CodeFiles.of(code.artifacts()));
        }
        Optional.ofNullable(pipeline.jobs().get(name))
                .map(Pipeline.Job::sql)
                .ifPresent(sql -> complete.put(
                        SqlJob.TEXT_SETTING, LongSettings.pack(sql.text().strip())));
        complete.put(StateSetting.NAME, StateSetting.of(inspection.state(), inspection.records()));
        return new DeclaredConnector(
                config.connector(),
                name,
                complete,
                TargetState.RUNNING,
                places.file(),
                places.line(List.of("jobs", name)),
                lines,
                Map.of());
    }
}
