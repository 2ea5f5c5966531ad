// Generated from the OpenAPI document by `make generate`. Do not edit.
package auberge.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Map;

/**
 * A file of reservations, with the answers to the questions that it leaves open.
 */
public final class ReservationImport {
    @JsonProperty("columns") private Map<String, String> columns;

    @JsonProperty("csv") private String csv;

    @JsonProperty("date_order") private DateOrder dateOrder;

    @JsonProperty("decimal_mark") private DecimalMark decimalMark;

    @JsonProperty("defaults") private Map<String, String> defaults;

    @JsonProperty("file") private String file;

    @JsonProperty("repeated_rows") private RepeatedRows repeatedRows;

    @JsonProperty("values") private Map<String, String> values;

    /**
     * The heading of each column that is not recognised, such as `{"check_in": "Day"}`. An empty one leaves the
     * column out.
     */
    public Map<String, String> columns() {
        return columns;
    }

    /** Sets {@link #columns()}. */
    public ReservationImport columns(Map<String, String> columns) {
        this.columns = columns;
        return this;
    }

    /**
     * The file as text: headings and at most 2,000 rows, separated by commas, semicolons, tabs or bars.
     */
    public String csv() {
        return csv;
    }

    /** Sets {@link #csv()}. */
    public ReservationImport csv(String csv) {
        this.csv = csv;
        return this;
    }

    /**
     * The order in a date such as {@code 01/02/2027}.
     */
    public DateOrder dateOrder() {
        return dateOrder;
    }

    /** Sets {@link #dateOrder()}. */
    public ReservationImport dateOrder(DateOrder dateOrder) {
        this.dateOrder = dateOrder;
        return this;
    }

    /**
     * The sign before the decimals, which decides the meaning of {@code 1,200}.
     */
    public DecimalMark decimalMark() {
        return decimalMark;
    }

    /** Sets {@link #decimalMark()}. */
    public ReservationImport decimalMark(DecimalMark decimalMark) {
        this.decimalMark = decimalMark;
        return this;
    }

    /**
     * The value of a column's empty or missing cells, such as `{"status": "confirmed"}`.
     */
    public Map<String, String> defaults() {
        return defaults;
    }

    /** Sets {@link #defaults()}. */
    public ReservationImport defaults(Map<String, String> defaults) {
        this.defaults = defaults;
        return this;
    }

    /**
     * In place of {@code csv}, the file in Base64: XLS, XLSX, or CSV in any common encoding.
     */
    public String file() {
        return file;
    }

    /** Sets {@link #file()}. */
    public ReservationImport file(String file) {
        this.file = file;
        return this;
    }

    /**
     * The meaning of rows with the same number, dates and room type. {@code rooms}: each is a room. The others make one
     * stay of them: {@code instalments} adds their prices and payments, {@code payments} adds only their payments, and {@code copies}
     * adds nothing.
     */
    public RepeatedRows repeatedRows() {
        return repeatedRows;
    }

    /** Sets {@link #repeatedRows()}. */
    public ReservationImport repeatedRows(RepeatedRows repeatedRows) {
        this.repeatedRows = repeatedRows;
        return this;
    }

    /**
     * The meaning of each value that is not recognised, such as `{"status:firm": "confirmed"}{@code . }skip` leaves out
     * the rows of a status or a room type, and any other value itself.
     */
    public Map<String, String> values() {
        return values;
    }

    /** Sets {@link #values()}. */
    public ReservationImport values(Map<String, String> values) {
        this.values = values;
        return this;
    }
}
