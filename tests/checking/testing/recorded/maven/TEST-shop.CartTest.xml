<?xml version="1.0" encoding="UTF-8"?>
<testsuite xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:noNamespaceSchemaLocation="https://maven.apache.org/surefire/maven-surefire-plugin/xsd/surefire-test-report.xsd" name="shop.CartTest" time="0.129" tests="7" errors="1" skipped="1" failures="1">
  <testcase name="addsUp" classname="shop.CartTest" time="0.011">
    <failure message="expected: &lt;1&gt; but was: &lt;2&gt;" type="org.opentest4j.AssertionFailedError"><![CDATA[org.opentest4j.AssertionFailedError: expected: <1> but was: <2>
	at shop.CartTest.addsUp(CartTest.java:7)
]]></failure>
  </testcase>
  <testcase name="counts{int}[1]" classname="shop.CartTest" time="0.041"/>
  <testcase name="counts{int}[2]" classname="shop.CartTest" time="0.001"/>
  <testcase name="rounds" classname="shop.CartTest" time="0">
    <skipped message="void shop.CartTest.rounds() is @Disabled"/>
  </testcase>
  <testcase name="total" classname="shop.CartTest" time="0.001"/>
  <testcase name="crashes" classname="shop.CartTest" time="0.002">
    <error message="no price" type="java.lang.IllegalStateException">java.lang.IllegalStateException: no price
	at shop.CartTest.crashes(CartTest.java:8)
</error>
  </testcase>
  <testcase name="isAdded" classname="shop.CartTest$Tax" time="0.005"/>
</testsuite>