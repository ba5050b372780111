package dev.grapevine.cli.shadow;

import com.google.common.html.HtmlEscapers;
import dev.grapevine.base.Printable;
import java.util.List;
import java.util.stream.IntStream;

/** A document of headings, paragraphs and tables, as plain text and as one HTML page. All content is escaped. */
final class Page {
    private static final int WIDTH = 110;
    private static final String HEAD = """
            <!DOCTYPE html>
            <html lang="en">
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
            <style>
            :root { color-scheme: light dark; }
            body { font: 16px/1.5 system-ui, sans-serif; max-width: 60rem; margin: 2rem auto; padding: 0 1rem; }
            p, td { overflow-wrap: anywhere; }
            h2 { margin-top: 2rem; border-bottom: 1px solid #8886; }
            table { border-collapse: collapse; }
            th, td { padding: .2rem 1.5rem .2rem 0; text-align: left; vertical-align: top; border-bottom: 1px solid #8883; }
            td:not(:last-child) { white-space: nowrap; }
            .good, .bad { font-size: 1.2rem; padding: .8rem 1rem; border-left: .4rem solid #2a7; background: #2a72; }
            .bad { border-color: #d43; background: #d432; }
            </style>
            """;

    private final StringBuilder text = new StringBuilder();
    private final StringBuilder html = new StringBuilder(HEAD);

    Page(String title) {
        html.append(element("title", title)).append(element("h1", title));
    }

    /** Adds the paragraph that a reader must not miss. It is the first line of the text, however long it is. */
    void result(boolean isGood, String content) {
        html.append("<p class=\"" + (isGood ? "good" : "bad") + "\">" + escape(content) + "</p>\n");
        text.append(content.replace('\n', ' ')).append('\n');
    }

    void heading(String content) {
        html.append(element("h2", content));
        text.append('\n')
                .append(content)
                .append('\n')
                .append("-".repeat(content.length()))
                .append('\n');
    }

    void paragraph(String content) {
        html.append(element("p", content));
        text.append('\n').append(wrap(content));
    }

    /** Adds a table whose first row is its header, unless it has no other row. */
    void table(List<List<String>> rows) {
        if (rows.size() < 2) {
            return;
        }
        html.append("<table>\n");
        text.append('\n');
        int columns = rows.get(0).size();
        int[] widths = IntStream.range(0, columns)
                .map(column -> rows.stream()
                        .mapToInt(row -> row.get(column).length())
                        .max()
                        .orElse(0))
                .toArray();
        String cell = "th";
        for (List<String> row : rows) {
            html.append("<tr>");
            for (int column = 0; column < columns; column++) {
                String content = row.get(column);
                html.append(element(cell, content).strip());
                text.append("  ")
                        .append(content)
                        .append(column == columns - 1 ? "\n" : " ".repeat(widths[column] - content.length()));
            }
            html.append("</tr>\n");
            cell = "td";
        }
        html.append("</table>\n");
    }

    String text() {
        return Printable.lines(text.toString());
    }

    String html() {
        return html + "</html>\n";
    }

    private static String wrap(String content) {
        return content.replaceAll("(.{1," + WIDTH + "}|\\S+)(?: +|$)", "$1\n");
    }

    private static String element(String name, String content) {
        return "<" + name + ">" + escape(content) + "</" + name + ">\n";
    }

    private static String escape(String content) {
        return HtmlEscapers.htmlEscaper().escape(Printable.lines(content));
    }
}
