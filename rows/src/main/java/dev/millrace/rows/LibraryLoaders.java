package dev.millrace.rows;

import java.io.IOException;

/** The service that fetches a large jar at its first use, for code that is no plugin and does not know Kafka Connect. Any thread. */
public interface LibraryLoaders {

    /**
     * Returns a class loader with only this jar, which is the same for each call. This may take as long as a download.
     *
     * @param coordinates GROUP:ARTIFACT:VERSION in a Maven repository
     * @throws IOException with the cause and the remedy in one line
     */
    ClassLoader loaderOf(String coordinates, String sha256) throws IOException;
}
