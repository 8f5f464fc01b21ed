package dev.hypha.coordination.internal.json;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.databind.JavaType;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UnknownFieldsTest {
    record Line(String item) {}

    record Order(@JsonAlias("title") String name, List<Line> lines, Map<String, Line> extras) {}

    private static String update(String stored, Order next) {
        JavaType type = Json.typeOf(Order.class);
        return UnknownFields.keep(stored.replace('\'', '"'), Json.write(next, type, "key"), type, "key")
                .replace('"', '\'');
    }

    @Test
    void fieldsStayAtEveryDepthAndWhatWasRemovedStaysAway() {
        assertEquals(
                "{'name':'b','lines':[{'item':'new'},{'item':'x','n':1}],'extras':{'k':{'item':'w','n':2.50}},'limit':9}",
                update(
                        "{'name':'a','limit':9,'lines':[{'item':'x','n':1}],'extras':{'k':{'item':'v','n':2.50},'gone':{'item':'u','n':3}}}",
                        new Order("b", List.of(new Line("new"), new Line("x")), Map.of("k", new Line("w")))));
    }

    @Test
    void oldNameOfAKnownFieldIsNotKept() {
        assertEquals(
                "{'name':'b','lines':[],'extras':{},'limit':9}",
                update("{'title':'a','limit':9}", new Order("b", List.of(), Map.of())));
    }

    @Test
    void onlyAnUnchangedElementKeepsItsFields() {
        String stored = "{'name':'a','lines':[{'item':'x','n':1},{'item':'y','n':2}],'extras':{}}";
        assertEquals(
                "{'name':'a','lines':[{'item':'y','n':2}],'extras':{}}",
                update(stored, new Order("a", List.of(new Line("y")), Map.of())));
        assertEquals(
                "{'name':'a','lines':[{'item':'x','n':1},{'item':'z'}],'extras':{}}",
                update(stored, new Order("a", List.of(new Line("x"), new Line("z")), Map.of())));
    }
}
