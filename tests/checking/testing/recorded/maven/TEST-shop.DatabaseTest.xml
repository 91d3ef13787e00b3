<?xml version="1.0" encoding="UTF-8"?>
<testsuite xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:noNamespaceSchemaLocation="https://maven.apache.org/surefire/maven-surefire-plugin/xsd/surefire-test-report.xsd" name="shop.DatabaseTest" time="0.047" tests="1" errors="1" skipped="0" failures="0">
  <testcase name="shop.DatabaseTest" classname="shop.DatabaseTest" time="0.041">
    <error message="no database" type="java.lang.IllegalStateException">java.lang.IllegalStateException: no database
	at shop.DatabaseTest.open(DatabaseTest.java:4)
</error>
  </testcase>
</testsuite>