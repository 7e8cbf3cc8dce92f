package dev.millrace.pipeline.code;

import dev.millrace.connect.plugin.ClassHeader;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.rows.NearestName;
import dev.millrace.streams.Job;
import dev.millrace.streams.kafka.KafkaJob;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Finds and checks the class of a job, without running any of its code. Not thread-safe. */
final class JobClasses {

    private static final String SUFFIX = ".class";
    private static final List<String> INTERFACES = List.of(Job.class.getName(), KafkaJob.class.getName());

    /** Anonymous and local classes have numbers for names. */
    private static final Pattern UNNAMED = Pattern.compile("\\$[0-9]");

    private final ClassLoader loader;
    private final List<Artifact> artifacts;
    private final Map<String, Boolean> jobTypes = new HashMap<>();

    /** @param artifacts those that are searched for the class */
    JobClasses(ClassLoader loader, List<Artifact> artifacts) {
        this.loader = loader;
        this.artifacts = artifacts;
        INTERFACES.forEach(name -> jobTypes.put(name, true));
    }

    /**
     * Returns the name of the only job.
     *
     * @param place names the artifacts in a message
     */
    String find(String place) throws IOException {
        List<String> jobs = jobs();
        if (jobs.isEmpty()) {
            throw new PipelineException(
                    place + " has no job: let a public class implement " + String.join(" or ", INTERFACES));
        }
        if (jobs.size() > 1) {
            throw new PipelineException(
                    place + " has several jobs (" + String.join(", ", jobs) + "): name one in class:");
        }
        return jobs.get(0);
    }

    /** @throws PipelineException when a worker could not create the job */
    void check(String name, String place) throws IOException {
        try {
            Class<?> type = Class.forName(name, false, loader);
            if (!isJobType(name)) {
                throw new PipelineException(name + " does not implement " + String.join(" or ", INTERFACES)
                        + ": correct the class, or class:");
            }
            checkConstructor(type);
        } catch (ClassNotFoundException e) {
            throw new PipelineException(
                    "no class " + name + " " + place
                            + nearest(name)
                                    .map(near -> " (did you mean " + near + "?)")
                                    .orElse("")
                            + ": correct class: or classpath:, or build the job",
                    e);
        } catch (UnsupportedClassVersionError e) {
            throw new PipelineException(
                    name + " is compiled for a later Java than "
                            + Runtime.version().feature() + ": compile it with --release 25",
                    e);
        } catch (LinkageError e) {
            throw new PipelineException(name + " can't be loaded (" + e + "): add what it needs to classpath:", e);
        }
    }

    private static void checkConstructor(Class<?> type) {
        String name = type.getName();
        if (!Modifier.isPublic(type.getModifiers())) {
            throw new PipelineException(name + " is not public: declare it as public class " + type.getSimpleName());
        }
        if (Modifier.isAbstract(type.getModifiers())) {
            throw new PipelineException(name + " is abstract: name a class that extends it in class:");
        }
        if (type.isMemberClass() && !Modifier.isStatic(type.getModifiers())) {
            throw new PipelineException(name + " is an inner class: declare it as static");
        }
        if (Stream.of(type.getConstructors()).noneMatch(constructor -> constructor.getParameterCount() == 0)) {
            throw new PipelineException(
                    name + " has no public constructor without arguments: add public " + type.getSimpleName() + "()");
        }
    }

    private Optional<String> nearest(String name) throws IOException {
        List<String> found = jobs();
        Collection<String> jobs = found.isEmpty() ? classNames(artifacts) : found;
        return jobs.stream()
                .filter(job -> ("." + job.replace('$', '.')).endsWith("." + name))
                .findFirst()
                .or(() -> NearestName.of(name, jobs));
    }

    /** Returns the public jobs or, without any, the others. */
    private List<String> jobs() throws IOException {
        List<ClassHeader> jobs = new ArrayList<>();
        for (String name : classNames(artifacts)) {
            if (isJobType(name)) {
                header(name).filter(job -> !Modifier.isAbstract(job.access())).ifPresent(jobs::add);
            }
        }
        boolean anyPublic = jobs.stream().anyMatch(job -> Modifier.isPublic(job.access()));
        return jobs.stream()
                .filter(job -> !anyPublic || Modifier.isPublic(job.access()))
                .map(ClassHeader::name)
                .toList();
    }

    static Set<String> classNames(List<Artifact> artifacts) throws IOException {
        Set<String> names = new TreeSet<>();
        for (Artifact artifact : artifacts) {
            try (var jar = new ZipFile(artifact.path().toFile())) {
                jar.stream()
                        .map(ZipEntry::getName)
                        .filter(file -> file.endsWith(SUFFIX) && !file.startsWith("META-INF/"))
                        .filter(UNNAMED.asPredicate().negate())
                        .forEach(file -> names.add(file.substring(0, file.length() - SUFFIX.length())
                                .replace('/', '.')));
            }
        }
        return names;
    }

    /** Reads headers, which is faster than loading each class of a large jar, and needs none of its optional libraries. */
    private boolean isJobType(String name) throws IOException {
        Boolean known = jobTypes.putIfAbsent(name, false);
        if (known != null) {
            return known;
        }
        Optional<ClassHeader> header = name.startsWith("java.") ? Optional.empty() : header(name);
        List<String> supertypes = header.stream()
                .flatMap(type -> Stream.concat(Stream.ofNullable(type.parent()), type.interfaces().stream()))
                .toList();
        for (String supertype : supertypes) {
            if (isJobType(supertype)) {
                jobTypes.put(name, true);
                return true;
            }
        }
        return false;
    }

    private Optional<ClassHeader> header(String name) throws IOException {
        try (InputStream file = loader.getResourceAsStream(name.replace('.', '/') + SUFFIX)) {
            return file == null ? Optional.empty() : Optional.of(ClassHeader.read(file));
        } catch (EOFException e) {
            return Optional.empty(); // A damaged class file is no job.
        }
    }
}
