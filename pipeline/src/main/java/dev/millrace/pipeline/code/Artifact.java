package dev.millrace.pipeline.code;

import java.nio.file.Path;

/**
 * A jar of a job's class path.
 *
 * @param name the file or folder that it is made from, as the pipeline names it
 * @param digest the SHA-256 of the jar
 * @param path the jar, for an upload
 * @param local the class path entry for a worker in this process: the user's own jar or folder, unless the code is compiled
 */
public record Artifact(String name, String digest, Path path, Path local) {}
