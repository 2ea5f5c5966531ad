// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;

/**
 * A node's measurements over a few seconds.
 */
public final class NodeSample {
    @JsonProperty("at") private Instant at;

    @JsonProperty("calls_in_flight") private long callsInFlight;

    @JsonProperty("cpu_cores") private double cpuCores;

    @JsonProperty("disk_free_bytes") private long diskFreeBytes;

    @JsonProperty("errors_per_second") private double errorsPerSecond;

    @JsonProperty("latency_p50_seconds") private Double latencyP50Seconds;

    @JsonProperty("latency_p99_seconds") private Double latencyP99Seconds;

    @JsonProperty("log_write_p99_seconds") private Double logWriteP99Seconds;

    @JsonProperty("memory_bytes") private long memoryBytes;

    @JsonProperty("outbox_rows") private long outboxRows;

    @JsonProperty("requests_per_second") private double requestsPerSecond;

    @JsonProperty("stored_bytes") private long storedBytes;

    /**
     * When these seconds began
     */
    public Instant at() {
        return at;
    }

    /** Sets {@link #at()}. */
    public NodeSample at(Instant at) {
        this.at = at;
        return this;
    }

    /**
     * Calls of services in progress
     */
    public long callsInFlight() {
        return callsInFlight;
    }

    /** Sets {@link #callsInFlight()}. */
    public NodeSample callsInFlight(long callsInFlight) {
        this.callsInFlight = callsInFlight;
        return this;
    }

    /**
     * Processor time of the process per second: 1 is one busy core
     */
    public double cpuCores() {
        return cpuCores;
    }

    /** Sets {@link #cpuCores()}. */
    public NodeSample cpuCores(double cpuCores) {
        this.cpuCores = cpuCores;
        return this;
    }

    /**
     * Free disk space in bytes
     */
    public long diskFreeBytes() {
        return diskFreeBytes;
    }

    /** Sets {@link #diskFreeBytes()}. */
    public NodeSample diskFreeBytes(long diskFreeBytes) {
        this.diskFreeBytes = diskFreeBytes;
        return this;
    }

    /**
     * HTTP requests per second that failed on the server's side (5xx)
     */
    public double errorsPerSecond() {
        return errorsPerSecond;
    }

    /** Sets {@link #errorsPerSecond()}. */
    public NodeSample errorsPerSecond(double errorsPerSecond) {
        this.errorsPerSecond = errorsPerSecond;
        return this;
    }

    /**
     * Time in which half of the HTTP requests were answered; absent without requests
     */
    public Double latencyP50Seconds() {
        return latencyP50Seconds;
    }

    /** Sets {@link #latencyP50Seconds()}. */
    public NodeSample latencyP50Seconds(double latencyP50Seconds) {
        this.latencyP50Seconds = latencyP50Seconds;
        return this;
    }

    /**
     * Time in which 99 of 100 HTTP requests were answered; absent without requests
     */
    public Double latencyP99Seconds() {
        return latencyP99Seconds;
    }

    /** Sets {@link #latencyP99Seconds()}. */
    public NodeSample latencyP99Seconds(double latencyP99Seconds) {
        this.latencyP99Seconds = latencyP99Seconds;
        return this;
    }

    /**
     * Time in which 99 of 100 writes to the log were on the disk; absent without writes
     */
    public Double logWriteP99Seconds() {
        return logWriteP99Seconds;
    }

    /** Sets {@link #logWriteP99Seconds()}. */
    public NodeSample logWriteP99Seconds(double logWriteP99Seconds) {
        this.logWriteP99Seconds = logWriteP99Seconds;
        return this;
    }

    /**
     * Resident memory of the process in bytes
     */
    public long memoryBytes() {
        return memoryBytes;
    }

    /** Sets {@link #memoryBytes()}. */
    public NodeSample memoryBytes(long memoryBytes) {
        this.memoryBytes = memoryBytes;
        return this;
    }

    /**
     * Events and effects that wait in the outboxes of the groups that the node leads
     */
    public long outboxRows() {
        return outboxRows;
    }

    /** Sets {@link #outboxRows()}. */
    public NodeSample outboxRows(long outboxRows) {
        this.outboxRows = outboxRows;
        return this;
    }

    /**
     * HTTP requests per second
     */
    public double requestsPerSecond() {
        return requestsPerSecond;
    }

    /** Sets {@link #requestsPerSecond()}. */
    public NodeSample requestsPerSecond(double requestsPerSecond) {
        this.requestsPerSecond = requestsPerSecond;
        return this;
    }

    /**
     * Size of the node's replicas in bytes
     */
    public long storedBytes() {
        return storedBytes;
    }

    /** Sets {@link #storedBytes()}. */
    public NodeSample storedBytes(long storedBytes) {
        this.storedBytes = storedBytes;
        return this;
    }
}
