package dev.millrace.server.http;

/**
 * Limits the time, memory and threads of HTTP clients.
 *
 * @param silenceMs the longest pause of a client in sending a request or reading a response
 * @param bodyBytesMax the largest request body
 * @param runningMax the number of requests processed at the same time; at most 32 of them wait for plugins
 * @param waitingMax the number of further requests that may wait
 */
record HttpLimits(int silenceMs, int bodyBytesMax, int runningMax, int waitingMax) {

    static final HttpLimits DEFAULT = new HttpLimits(30_000, 4 << 20, 40, 32);
}
