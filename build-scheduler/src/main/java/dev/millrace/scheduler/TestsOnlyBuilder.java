package dev.millrace.scheduler;

import java.io.File;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.lifecycle.internal.LifecycleModuleBuilder;
import org.apache.maven.lifecycle.internal.ProjectBuildList;
import org.apache.maven.lifecycle.internal.ProjectSegment;
import org.apache.maven.lifecycle.internal.ReactorBuildStatus;
import org.apache.maven.lifecycle.internal.ReactorContext;
import org.apache.maven.lifecycle.internal.TaskSegment;
import org.apache.maven.lifecycle.internal.builder.Builder;
import org.apache.maven.model.Plugin;
import org.apache.maven.model.PluginExecution;
import org.apache.maven.project.MavenProject;
import org.apache.maven.project.MavenProjectHelper;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/**
 * Runs the tests of modules that are built already, as many modules at once as {@code -T} says. No module waits for those that it
 * depends on. Maven sets the fields, as components.xml declares.
 */
@SuppressWarnings("NullAway.Init")
public final class TestsOnlyBuilder implements Builder {

    private static final Set<String> TEST_PLUGINS = Set.of("maven-surefire-plugin", "maven-failsafe-plugin");
    private static final String PREPARING_PHASE = "process-test-classes";

    private LifecycleModuleBuilder modules;
    private MavenProjectHelper artifacts;

    @Override
    public void build(
            MavenSession session,
            ReactorContext reactor,
            ProjectBuildList builds,
            List<TaskSegment> segments,
            ReactorBuildStatus status)
            throws ExecutionException, InterruptedException {
        for (MavenProject project : session.getProjects()) {
            useBuiltJars(project);
            keepOnlyTests(project);
        }
        List<Callable<Object>> tests = new ArrayList<>();
        for (ProjectSegment build : builds) {
            if (isSelected(build.getProject(), session.getRequest().getSelectedProjects())) {
                tests.add(Executors.callable(() -> modules.buildProject(
                        build.getSession(), session, reactor, build.getProject(), build.getTaskSegment())));
            }
        }
        // The topmost modules test the whole program and take longest. The small ones at the bottom fill the end.
        Collections.reverse(tests);
        runAll(tests, session.getRequest().getDegreeOfConcurrency());
    }

    /** The modules that {@code -am} adds to the folders of {@code -pl} only lend their jars. */
    private static boolean isSelected(MavenProject project, List<String> folders) {
        return folders.isEmpty()
                || folders.stream().anyMatch(project.getBasedir().toPath()::endsWith);
    }

    /** Names the files that the jar plugin has written as the module's artifacts, so that other modules resolve to them. */
    private void useBuiltJars(MavenProject project) {
        Plugin jarPlugin = project.getPlugin("org.apache.maven.plugins:maven-jar-plugin");
        if (jarPlugin == null) {
            return;
        }
        for (PluginExecution execution : jarPlugin.getExecutions()) {
            if (execution.getGoals().contains("test-jar")) {
                artifacts.attachArtifact(project, "test-jar", "tests", builtJar(project, execution, "-tests.jar"));
            } else if (setting(execution, "skipIfEmpty").isEmpty()) {
                project.getArtifact().setFile(builtJar(project, execution, ".jar"));
            }
        }
    }

    private static File builtJar(MavenProject project, PluginExecution execution, String suffix) {
        String folder =
                setting(execution, "outputDirectory").orElse(project.getBuild().getDirectory());
        var jar = new File(folder, project.getBuild().getFinalName() + suffix);
        if (!jar.isFile()) {
            throw new IllegalStateException(jar + " is missing: run mvn -DskipTests package first");
        }
        return jar;
    }

    private static Optional<String> setting(PluginExecution execution, String name) {
        return Optional.ofNullable((Xpp3Dom) execution.getConfiguration())
                .map(configuration -> configuration.getChild(name))
                .map(Xpp3Dom::getValue);
    }

    private static void keepOnlyTests(MavenProject project) {
        for (Plugin plugin : project.getBuildPlugins()) {
            if (!TEST_PLUGINS.contains(plugin.getArtifactId())) {
                plugin.getExecutions().removeIf(execution -> !PREPARING_PHASE.equals(execution.getPhase()));
            }
        }
    }

    private static void runAll(List<Callable<Object>> tests, int threads)
            throws ExecutionException, InterruptedException {
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            for (Future<Object> test : pool.invokeAll(tests)) {
                test.get();
            }
        } finally {
            pool.shutdown();
        }
    }
}
